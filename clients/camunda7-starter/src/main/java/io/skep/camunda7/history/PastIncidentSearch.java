package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.Incident;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.services.Cluster;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A `HistoricIncidentQuery`.
final class PastIncidentSearch extends PastSearch<PastIncident> {
  private @Nullable List<String> instanceKeys;

  PastIncidentSearch(Definitions definitions) {
    super(definitions, "HistoricIncident", "incidents");
    ignoresFailures = true;
  }

  @Override
  protected boolean hasRowPerItem() {
    return false;
  }

  /// The incidents of called instances also count for their callers.
  @Override
  protected void restrict(Map<String, Object> filter, List<String> keys) {
    instanceKeys = keys;
    var roots = new ArrayList<>(keys);
    for (String key : keys) {
      JsonNode found = cluster.get("process-instances", key);
      if (found != null) roots.add(Values.rootOf(found));
    }
    filter.put("$or", Cluster.inOrBelow(roots));
  }

  @Override
  protected List<PastIncident> rows(List<JsonNode> items) {
    var rows = new ArrayList<PastIncident>();
    for (JsonNode item : items)
      for (PastIncident each = new PastIncident(definitions, new Incident(item));
          each != null;
          each = each.inCaller())
        if (instanceKeys == null || instanceKeys.contains(each.instanceKey)) rows.add(each);
    return rows;
  }

  public Object processDefinitionId(String id) {
    return keepEqual("definitionId", PastIncident::getProcessDefinitionId, id);
  }

  public Object processDefinitionKey(String key) {
    return keepEqual("definitionKey", PastIncident::getProcessDefinitionKey, key);
  }

  public Object processDefinitionKeyIn(String[] keys) {
    return keepIn("definitionKeys", PastIncident::getProcessDefinitionKey, keys);
  }

  public Object incidentId(String id) {
    where("incidentKey", "$eq", keyIn(id));
    return keepEqual("id", PastIncident::getId, id);
  }

  public Object rootCauseIncidentId(String id) {
    return where("incidentKey", "$in", List.of(keyIn(id)));
  }

  public Object incidentType(String type) {
    return keepEqual("type", PastIncident::getIncidentType, type);
  }

  public Object incidentMessage(String message) {
    return keepEqual("message", PastIncident::getIncidentMessage, message);
  }

  public Object incidentMessageLike(String pattern) {
    return keepLike("messageLike", PastIncident::getIncidentMessage, pattern);
  }

  public Object activityId(String id) {
    return keepEqual("activity", PastIncident::getActivityId, id);
  }

  public Object failedActivityId(String id) {
    return keepEqual("failedActivity", PastIncident::getFailedActivityId, id);
  }

  public Object configuration(String jobId) {
    return keepEqual("configuration", PastIncident::getConfiguration, jobId);
  }

  public Object createTimeBefore(Date date) {
    return where("creationTime", "$lt", date);
  }

  public Object createTimeAfter(Date date) {
    return where("creationTime", "$gt", date);
  }

  public Object open() {
    return where("state", "$neq", "RESOLVED");
  }

  public Object resolved() {
    return keep("resolved", PastIncident::isResolved);
  }

  public Object deleted() {
    return keep("deleted", PastIncident::isDeleted);
  }

  public Object orderByIncidentId() {
    return orderBy(PastIncident::getId);
  }

  public Object orderByCreateTime() {
    return orderBy(PastIncident::getCreateTime);
  }

  public Object orderByActivityId() {
    return orderBy(PastIncident::getActivityId);
  }
}
