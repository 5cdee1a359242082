package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.api.CriteriaTable;
import io.skep.camunda7.query.VariableCriteria;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A `ProcessInstanceQuery`.
public final class InstanceSearch extends Search<Instance> implements CriteriaTable {
  private final Map<String, Object> more = new LinkedHashMap<>(Map.of("state", Cluster.RUNNING));
  private final Map<String, String> relatives = new LinkedHashMap<>();

  InstanceSearch(Cluster cluster) {
    super(cluster, "engine.runtime.ProcessInstance", "process-instances");
    ignoresFailures = true;
  }

  @Override
  protected List<Instance> rows(List<JsonNode> items) {
    return items.stream().map(each -> Instance.found(cluster, each)).toList();
  }

  @Override
  protected boolean complete(Map<String, Object> filter) {
    if (!super.complete(filter)) return false;
    filter.putAll(more);
    for (var relative : relatives.entrySet()) {
      String key = cluster.keyOf(relative.getValue());
      if (key == null) return false;
      filter.put(relative.getKey(), key);
    }
    return true;
  }

  @Override
  boolean isRightDespite(Change change) {
    Change.Effect effect = change.effect();
    return effect == Change.Effect.TASK
        || (effect == Change.Effect.VARIABLES && !comparesVariables());
  }

  @Override
  public @Nullable Consumer<Object[]> criterion(String method) {
    return VariableCriteria.of(
        method, (name, operator, value) -> whereVariable("variables", name, operator, value));
  }

  private Object with(String field, Object value) {
    more.put(field, value);
    return this;
  }

  public Object superProcessInstanceId(String id) {
    relatives.put("parentProcessInstanceKey", cluster.required("a process instance ID", id));
    relatedIds.add(id);
    return this;
  }

  public Object processInstanceBusinessKey(String key, String processDefinitionKey) {
    processInstanceBusinessKey(key);
    return processDefinitionKey(processDefinitionKey);
  }

  public Object activityIdIn(String[] ids) {
    where("elementId", "$in", ids);
    return with("elementInstanceState", "ACTIVE");
  }

  public Object processInstanceIds(Set<String> ids) {
    return whereInstance(ids);
  }

  public Object processDefinitionKeyNotIn(String[] keys) {
    return where("processDefinitionId", "$notIn", keys);
  }

  public Object rootProcessInstances() {
    return where("parentProcessInstanceKey", "$exists", false);
  }

  public Object active() {
    return with("state", "ACTIVE");
  }

  public Object suspended() {
    return with("state", "SUSPENDED");
  }

  public Object withIncident() {
    return with("hasIncident", true);
  }

  public Object orderByProcessInstanceId() {
    return orderBy(Instance::getId, "processInstanceKey");
  }

  public Object orderByProcessDefinitionKey() {
    return orderBy(Instance::getProcessDefinitionKey, "processDefinitionId");
  }

  public Object orderByProcessDefinitionId() {
    return orderBy(Instance::getProcessDefinitionId, "processDefinitionKey");
  }

  public Object orderByBusinessKey() {
    return orderBy(Instance::getBusinessKey, "businessId");
  }

  public Object orderByTenantId() {
    return orderBy(Instance::getTenantId, "tenantId");
  }
}
