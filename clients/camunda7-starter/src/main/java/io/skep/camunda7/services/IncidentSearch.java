package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Incident;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.api.FailureTexts;
import io.skep.camunda7.query.Values;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An `IncidentQuery`. As in Camunda 7, each caller of the failed instance has an incident too.
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
public final class IncidentSearch extends ItemQuery<IncidentSearch.Found> {
  IncidentSearch(Cluster cluster) {
    super(cluster, "Incident");
    ignoresFailures = true;
  }

  @Override
  List<Found> items() {
    Map<String, Object> open = inTenants();
    open.put("state", Map.of("$neq", "RESOLVED"));
    if (!namesInstances()) return withCallers(cluster, cluster.search("incidents", open));
    return of(cluster, instances());
  }

  /// Returns the open incidents of these instances.
  static List<Found> of(Cluster cluster, List<ProcessInstance> instances) {
    Set<String> keys = new HashSet<>();
    instances.forEach(each -> keys.add(each.processInstanceKey()));
    List<JsonNode> open =
        cluster.searchTrees("incidents", instances, Map.of("state", Map.of("$neq", "RESOLVED")));
    return withCallers(cluster, open).stream()
        .filter(each -> keys.contains(each.instance().processInstanceKey()))
        .toList();
  }

  private static List<Found> withCallers(Cluster cluster, List<JsonNode> incidents) {
    var all = new ArrayList<Found>();
    for (JsonNode each : incidents) {
      var root = new Incident(each);
      ProcessInstance instance = cluster.instanceAround(root.processInstanceKey());
      String elementId = root.elementId();
      String elementKey = root.elementInstanceKey();
      String causeId = null;
      while (instance != null && Instance.isRunning(instance.json())) {
        var found = new Found(cluster, root, instance, elementId, elementKey, causeId);
        all.add(found);
        JsonNode caller = cluster.get("element-instances", instance.parentElementInstanceKey());
        if (caller == null) break;
        causeId = found.getId();
        elementId = new ElementInstance(caller).elementId();
        elementKey = instance.parentElementInstanceKey();
        instance = cluster.instanceAround(instance.parentProcessInstanceKey());
      }
    }
    return all;
  }

  public Object incidentId(String value) {
    return keepEqual("id", Found::getId, value);
  }

  public Object incidentType(String value) {
    return keepEqual("incidentType", Found::getIncidentType, value);
  }

  public Object incidentMessage(String value) {
    return keepEqual("incidentMessage", Found::getIncidentMessage, value);
  }

  public Object processDefinitionId(String value) {
    return keepEqual("processDefinitionId", Found::getProcessDefinitionId, value);
  }

  public Object activityId(String value) {
    return keepEqual("activityId", Found::getActivityId, value);
  }

  public Object failedActivityId(String value) {
    return keepEqual("failedActivityId", Found::getFailedActivityId, value);
  }

  public Object causeIncidentId(String value) {
    return keepEqual("causeIncidentId", Found::getCauseIncidentId, value);
  }

  public Object rootCauseIncidentId(String value) {
    return keepEqual("rootCauseIncidentId", Found::getRootCauseIncidentId, value);
  }

  public Object configuration(String value) {
    return keepEqual("configuration", Found::getConfiguration, value);
  }

  public Object executionId(String id) {
    around(List.of(required(id)));
    return keepEqual("executionId", Found::getExecutionId, id);
  }

  public Object incidentMessageLike(String pattern) {
    return keepLike("incidentMessageLike", Found::getIncidentMessage, pattern);
  }

  public Object processDefinitionKeyIn(String[] given) {
    return keepIn("keys", each -> each.instance().processDefinitionId(), given);
  }

  public Object incidentTimestampBefore(Date date) {
    return keep("before", each -> each.getIncidentTimestamp().before(date));
  }

  public Object incidentTimestampAfter(Date date) {
    return keep("after", each -> each.getIncidentTimestamp().after(date));
  }

  public Object orderByIncidentId() {
    return orderBy(Found::getId);
  }

  public Object orderByIncidentTimestamp() {
    return orderBy(Found::getIncidentTimestamp);
  }

  public Object orderByActivityId() {
    return orderBy(Found::getActivityId);
  }

  /// An `Incident`.
  ///
  /// @param root Skep's incident
  /// @param causeId null unless the instance only calls the failed one
  public record Found(
      Cluster cluster,
      Incident root,
      ProcessInstance instance,
      String elementId,
      String elementKey,
      @Nullable String causeId)
      implements OfInstance {
    public String getId() {
      return causeId == null ? root.incidentKey() : root.incidentKey() + ":" + elementKey;
    }

    public Date getIncidentTimestamp() {
      return Objects.requireNonNull(Values.date(root.creationTime()));
    }

    /// An expression that fails is a failed job too.
    public String getIncidentType() {
      Job job = cluster.models.jobOf(root);
      return job == null || OpenJobs.isOfApplication(job) ? "failedJob" : "failedExternalTask";
    }

    /// Returns the exception's message, without the class and the stack trace that Skep also keeps.
    public @Nullable String getIncidentMessage() {
      if (causeId != null || root.errorMessage().isEmpty()) return null;
      return FailureTexts.exceptionMessageIn(root.errorMessage());
    }

    public String getExecutionId() {
      return elementKey.equals(instance.processInstanceKey()) ? getProcessInstanceId() : elementKey;
    }

    public String getActivityId() {
      return causeId == null ? cluster.jobActivityOf(root) : elementId;
    }

    public String getFailedActivityId() {
      return elementId;
    }

    public String getCauseIncidentId() {
      return causeId == null ? getId() : causeId;
    }

    public String getRootCauseIncidentId() {
      return root.incidentKey();
    }

    /// Returns the ID of the job or external task.
    public @Nullable String getConfiguration() {
      return causeId == null ? Values.orNull(root.jobKey()) : null;
    }

    public @Nullable String getAnnotation() {
      return null;
    }

    @Override
    public String toString() {
      return "Incident[" + getId() + "]";
    }
  }
}
