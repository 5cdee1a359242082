package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.UserTask;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/// A `HistoricActivityInstance`.
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
final class PastActivity extends PastItem {
  private static final Map<String, String> EVENT_TYPES =
      Map.of(
          "startEvent:", "startEvent",
          "startEvent:timer", "startTimerEvent",
          "boundaryEvent:cancel", "cancelBoundaryCatch",
          "intermediateCatchEvent:timer", "intermediateTimer",
          "intermediateCatchEvent:conditional", "intermediateConditional",
          "intermediateThrowEvent:signal", "intermediateSignalThrow");

  /// The time of an activity instance, as in Skep's responses.
  ///
  /// @param end empty while it runs
  record Span(String start, String end, boolean isCanceled) {}

  /// The element instance or, for a token at a joining gateway, the one that sent the token.
  final ElementInstance element;

  private final SourceElement source;
  private final Span span;
  private final @Nullable String parentId;

  /// The place among the activities of the process instance, from 0.
  int position;

  /// Creates an activity.
  ///
  /// @param source its element in the original file
  /// @param parentId null at the top level of the process
  PastActivity(
      Definitions definitions,
      ProcessInstance instance,
      ElementInstance element,
      SourceElement source,
      Span span,
      @Nullable String parentId) {
    super(definitions, instance);
    this.element = element;
    this.source = source;
    this.span = span;
    this.parentId = parentId;
  }

  @Override
  String definitionKey() {
    return element.processDefinitionKey();
  }

  private boolean isBody() {
    return element.type().equals("MULTI_INSTANCE_BODY") && element.elementId().equals(source.id());
  }

  boolean isSubProcess() {
    return !isBody() && Set.of("subProcess", "transaction").contains(source.kind());
  }

  boolean isTopLevel() {
    return parentId == null;
  }

  long endMs() {
    Date end = getEndTime();
    return end == null ? Long.MIN_VALUE : end.getTime();
  }

  public String getId() {
    return activityInstanceId(getActivityId(), element.elementInstanceKey());
  }

  public String getParentActivityInstanceId() {
    return parentId == null ? idOf(instanceKey) : parentId;
  }

  public String getExecutionId() {
    return element.elementInstanceKey();
  }

  public String getActivityId() {
    return isBody() ? source.id() + Activities.BODY : source.id();
  }

  public @Nullable String getActivityName() {
    return isBody() ? null : source.attribute("name");
  }

  public String getActivityType() {
    if (isBody()) return "multiInstanceBody";
    String event = source.event();
    String special = EVENT_TYPES.get(source.kind() + ":" + event);
    if (special != null) return special;
    if (event.isEmpty()) event = "none";
    if (event.equals("compensate")) event = "compensation";
    return switch (source.kind()) {
      case "startEvent" -> event + "StartEvent";
      case "endEvent" -> event + "EndEvent";
      case "boundaryEvent" -> "boundary" + StringUtils.capitalize(event);
      case "intermediateCatchEvent" -> "intermediate" + StringUtils.capitalize(event) + "Catch";
      case "intermediateThrowEvent" ->
          "intermediate" + StringUtils.capitalize(event) + "ThrowEvent";
      default -> source.kind();
    };
  }

  public @Nullable Date getStartTime() {
    return Values.date(span.start());
  }

  public @Nullable Date getEndTime() {
    return Values.date(span.end());
  }

  public @Nullable Long getDurationInMillis() {
    return Values.duration(span.start(), span.end());
  }

  public boolean isCanceled() {
    return span.isCanceled();
  }

  public @Nullable String getTaskId() {
    UserTask task = task();
    return task == null ? null : task.userTaskKey();
  }

  public @Nullable String getAssignee() {
    UserTask task = task();
    return task == null ? null : Values.orNull(task.assignee());
  }

  private @Nullable UserTask task() {
    JsonNode found = child("userTask", "user-tasks", "elementInstanceKey");
    return found == null ? null : new UserTask(found);
  }

  public @Nullable String getCalledProcessInstanceId() {
    JsonNode found = child("callActivity", "process-instances", "parentElementInstanceKey");
    return found == null ? null : cluster.instanceIdOf(found);
  }

  private @Nullable JsonNode child(String activityType, String resource, String field) {
    if (!getActivityType().equals(activityType)) return null;
    List<JsonNode> found = search(resource, Map.of(field, element.elementInstanceKey()));
    return found.isEmpty() ? null : found.get(0);
  }

  public @Nullable String getCalledCaseInstanceId() {
    return null;
  }

  @Override
  public String toString() {
    return "HistoricActivityInstance[" + getId() + "]";
  }
}
