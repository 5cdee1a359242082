package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.Incident;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.api.FailureTexts;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.externaltask.ExternalJob;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A `HistoricIncident`. Camunda 7 repeats an incident at each call activity above it.
final class PastIncident extends PastItem {
  private final Incident item;
  private final String elementKey;
  private final @Nullable PastIncident cause;

  PastIncident(Definitions definitions, Incident item) {
    this(definitions, item, item.processInstanceKey(), item.elementInstanceKey(), null);
  }

  private PastIncident(
      Definitions definitions,
      Incident item,
      String instanceKey,
      String elementKey,
      @Nullable PastIncident cause) {
    super(definitions, instanceKey, item.tenantId());
    this.item = item;
    this.elementKey = elementKey;
    this.cause = cause;
  }

  /// Returns the incident that this one causes in the calling instance, or null if there is none.
  @Nullable PastIncident inCaller() {
    ProcessInstance own = instance();
    if (!own.hasParentProcessInstanceKey()) return null;
    return new PastIncident(
        definitions, item, own.parentProcessInstanceKey(), own.parentElementInstanceKey(), this);
  }

  public String getId() {
    return cause == null ? item.incidentKey() : instanceKey + ":" + item.incidentKey();
  }

  public String getCauseIncidentId() {
    return cause == null ? getId() : cause.getId();
  }

  public String getRootCauseIncidentId() {
    return item.incidentKey();
  }

  public @Nullable Date getCreateTime() {
    return Values.date(item.creationTime());
  }

  public @Nullable Date getEndTime() {
    if (isOpen()) return null;
    throw new UnsupportedCallException(
        "HistoricIncident.getEndTime", "Skep does not record when an incident ends. Call isOpen.");
  }

  public String getExecutionId() {
    return elementKey;
  }

  public String getActivityId() {
    return cause == null ? definitions.cluster.jobActivityOf(item) : getFailedActivityId();
  }

  public String getFailedActivityId() {
    return cause == null ? item.elementId() : element(elementKey).elementId();
  }

  public @Nullable String getConfiguration() {
    return cause == null ? Values.orNull(item.jobKey()) : null;
  }

  public @Nullable String getAnnotation() {
    return null;
  }

  private @Nullable Job job() {
    if (!item.hasJobKey()) return null;
    List<JsonNode> found = search("jobs", Map.of("jobKey", item.jobKey()));
    return found.isEmpty() ? null : new Job(found.get(0));
  }

  private boolean isExternal() {
    Job job = job();
    return job != null && ExternalJob.isExternal(job);
  }

  public String getIncidentType() {
    return isExternal() ? "failedExternalTask" : "failedJob";
  }

  public @Nullable String getIncidentMessage() {
    if (cause != null) return null;
    String text = item.errorMessage();
    return isExternal() ? ExternalJob.messageIn(text) : FailureTexts.exceptionMessageIn(text);
  }

  public boolean isOpen() {
    return !item.state().equals("RESOLVED");
  }

  public boolean isResolved() {
    return !isOpen() && !isDeleted();
  }

  /// Skep also marks an incident as resolved when its element is terminated.
  public boolean isDeleted() {
    if (isOpen()) return false;
    long key = Long.parseLong(item.incidentKey());
    for (JsonNode each :
        search("incidents", Map.of("elementInstanceKey", item.elementInstanceKey())))
      if (Long.parseLong(new Incident(each).incidentKey()) > key) return false;
    Job job = job();
    if (job != null) return job.state().equals("CANCELED") && job.retries() == 0;
    boolean isOfProcess = item.elementInstanceKey().equals(item.processInstanceKey());
    String state =
        isOfProcess
            ? new ProcessInstance(read("process-instances", item.processInstanceKey())).state()
            : element(item.elementInstanceKey()).state();
    if (!state.equals("TERMINATED")) return false;
    throw new UnsupportedCallException(
        "Asking whether the incident of a canceled activity was resolved or deleted",
        "Call isOpen.");
  }
}
