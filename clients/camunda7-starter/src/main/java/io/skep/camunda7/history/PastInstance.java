package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Variable;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.services.HistoryMarks;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A `HistoricProcessInstance`.
final class PastInstance extends PastItem {
  static final String EXTERNALLY = "EXTERNALLY_TERMINATED";
  static final String INTERNALLY = "INTERNALLY_TERMINATED";

  PastInstance(Definitions definitions, ProcessInstance instance) {
    super(definitions, instance);
  }

  public String getId() {
    return idOf(instanceKey);
  }

  public @Nullable String getBusinessKey() {
    return Values.orNull(instance().businessId());
  }

  public @Nullable String getProcessDefinitionName() {
    return Values.orNull(definitions.process(definitionKey()).name());
  }

  public Integer getProcessDefinitionVersion() {
    return (int) instance().processDefinitionVersion();
  }

  public @Nullable Date getStartTime() {
    return Values.date(instance().startDate());
  }

  public @Nullable Date getEndTime() {
    return Values.date(instance().endDate());
  }

  public @Nullable Long getDurationInMillis() {
    return Values.duration(instance().startDate(), instance().endDate());
  }

  public @Nullable String getSuperProcessInstanceId() {
    return isCalled() ? idOf(instance().parentProcessInstanceKey()) : null;
  }

  public @Nullable String getSuperCaseInstanceId() {
    return null;
  }

  private boolean isCalled() {
    return instance().hasParentProcessInstanceKey();
  }

  private boolean isTerminated() {
    return instance().state().equals("TERMINATED");
  }

  /// Camunda 7 counts a deletion through its Java API as internal, and one through REST as
  /// external.
  public String getState() {
    if (!isTerminated()) return instance().state();
    PastInstance deleted = deletedRoot();
    return deleted == null || deleted.deleteMark("getState") != null ? INTERNALLY : EXTERNALLY;
  }

  public @Nullable String getDeleteReason() {
    if (!isTerminated()) return null;
    PastInstance deleted = deletedRoot();
    if (deleted == null)
      throw new UnsupportedCallException(
          "HistoricProcessInstance.getDeleteReason for an instance that an event has interrupted",
          "Query the activities of the calling instance.");
    JsonNode reason = deleted.deleteMark("getDeleteReason");
    return reason == null ? null : reason.textValue();
  }

  /// Returns the root instance if its deletion has ended this terminated instance.
  private @Nullable PastInstance deletedRoot() {
    if (!isCalled()) return this;
    var caller =
        new PastInstance(
            definitions,
            new ProcessInstance(read("process-instances", instance().parentProcessInstanceKey())));
    return caller.deletionEnded(instance().parentElementInstanceKey())
        ? caller.deletedRoot()
        : null;
  }

  /// Returns whether this instance's termination ended the element. After an interruption by an
  /// event, the instance continues with that event.
  boolean deletionEnded(String elementKey) {
    if (!isTerminated()) return false;
    ElementInstance ended = element(elementKey);
    if (!ended.hasEndDate()) return true;
    Map<String, ?> events =
        Map.of(
            "processInstanceKey", instanceKey,
            "type", Map.of("$in", List.of("BOUNDARY_EVENT", "EVENT_SUB_PROCESS")),
            "startDate", Map.of("$gte", ended.endDate()));
    return search("element-instances", events).isEmpty();
  }

  private @Nullable JsonNode deleteMark(String call) {
    JsonNode mark = mark(HistoryMarks.DELETE_REASON);
    if (mark != null || !instance().hasSuspendedDate()) return mark;
    throw new UnsupportedCallException(
        "HistoricProcessInstance.%s for an instance that was deleted while suspended"
            .formatted(call),
        "Call getEndTime, or activate an instance before you delete it.");
  }

  private @Nullable JsonNode mark(String name) {
    List<JsonNode> found =
        search(
            "variables",
            Map.of("processInstanceKey", instanceKey, "scopeKey", instanceKey, "name", name));
    return found.isEmpty() ? null : Values.json(new Variable(found.get(0)).value());
  }

  /// A call activity runs asynchronously, and so without an authenticated user.
  public @Nullable String getStartUserId() {
    requireOwnStart("getStartUserId");
    JsonNode user = isCalled() ? null : mark(HistoryMarks.START_USER);
    return user == null ? null : user.textValue();
  }

  private void requireOwnStart(String call) {
    if (instance().hasImportSource())
      throw new UnsupportedCallException(
          "HistoricProcessInstance.%s for an imported instance".formatted(call),
          "Read it from the history of the engine that started the instance.");
  }

  List<PastActivity> activities(boolean withJoins) {
    List<ElementInstance> elements =
        search("element-instances", Map.of("processInstanceKey", instanceKey)).stream()
            .map(ElementInstance::new)
            .toList();
    return Activities.of(definitions, instance(), elements, withJoins);
  }

  public @Nullable String getStartActivityId() {
    requireOwnStart("getStartActivityId");
    List<PastActivity> all = activities(false);
    // A start inside a subprocess creates the subprocess first.
    for (PastActivity each : all) if (!each.isSubProcess()) return each.getActivityId();
    return null;
  }

  public @Nullable String getEndActivityId() {
    if (!instance().state().equals("COMPLETED")) return null;
    PastActivity last = null;
    for (PastActivity each : activities(false))
      if (each.isTopLevel() && !each.isCanceled() && (last == null || each.endMs() >= last.endMs()))
        last = each;
    return last == null ? null : last.getActivityId();
  }

  @Override
  public String toString() {
    return "HistoricProcessInstance[" + getId() + "]";
  }
}
