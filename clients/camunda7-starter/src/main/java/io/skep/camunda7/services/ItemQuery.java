package io.skep.camunda7.services;

import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.query.Query;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A `Query` for the parts of running instances that no single search of Skep returns. It collects
/// them from several searches, and filters and sorts them in memory.
public abstract class ItemQuery<T extends ItemQuery.Item> extends Query<T> {
  final Cluster cluster;

  /// The criteria for [#instances], as for the search of process instances.
  final Map<String, Object> instanceFilter = new LinkedHashMap<>();

  private final String type;
  private @Nullable List<String> instanceIds;
  private List<String> partIds = List.of();
  private List<String> tenants = List.of();

  /// What all results have.
  public interface Item {
    @Nullable String getProcessInstanceId();

    @Nullable String getTenantId();
  }

  /// A result that belongs to an instance.
  public interface OfInstance extends Item {
    Cluster cluster();

    ProcessInstance instance();

    @Override
    default String getProcessInstanceId() {
      return cluster().instanceIdOf(instance().json());
    }

    default String getProcessDefinitionId() {
      return Cluster.definitionIdOf(instance().json());
    }

    @Override
    default @Nullable String getTenantId() {
      return Cluster.tenantOf(instance().json());
    }
  }

  /// @param type the interface of a result, such as `Incident`
  ItemQuery(Cluster cluster, String type) {
    super(cluster.api);
    this.cluster = cluster;
    this.type = type;
  }

  /// Returns at least the items that match.
  abstract List<T> items();

  boolean isRightDespite(Change change) {
    return !change.movesInstances();
  }

  /// Restricts the query to these instances. As in Camunda 7, none means no restriction.
  final ItemQuery<T> inInstances(List<String> ids) {
    if (!ids.isEmpty()) instanceIds = ids;
    return this;
  }

  /// Restricts the query to the instances of these executions or tasks.
  final void around(List<String> ids) {
    if (!ids.isEmpty()) partIds = ids;
  }

  private List<String> ids() {
    return instanceIds != null ? instanceIds : partIds;
  }

  final boolean namesInstances() {
    return !ids().isEmpty();
  }

  /// Returns a filter for the query's tenants, which the caller may extend.
  final Map<String, Object> inTenants() {
    var filter = new LinkedHashMap<String, Object>();
    if (!tenants.isEmpty()) filter.put("tenantId", Map.of("$in", tenants));
    return filter;
  }

  /// Returns the running instances that the query covers.
  final List<ProcessInstance> instances() {
    Map<String, Object> filter = inTenants();
    filter.put("state", Cluster.RUNNING);
    filter.putAll(instanceFilter);
    var keys = new ArrayList<String>();
    for (String id : ids()) {
      ProcessInstance around = instanceIds != null ? null : cluster.instanceAround(id);
      String key = around != null ? around.processInstanceKey() : cluster.keyOf(id);
      if (key != null) keys.add(key);
    }
    return (namesInstances()
            ? cluster.searchByKeys("process-instances", "processInstanceKey", keys, filter)
            : cluster.search("process-instances", filter))
        .stream().map(ProcessInstance::new).toList();
  }

  public Object processInstanceId(String id) {
    return inInstances(List.of(cluster.required("a process instance ID", id)));
  }

  public Object tenantIdIn(String[] ids) {
    tenants = List.of(cluster.required("tenant IDs", ids));
    return this;
  }

  public Object withoutTenantId() {
    return tenantIdIn(new String[] {Cluster.DEFAULT_TENANT});
  }

  public Object orderByTenantId() {
    return orderBy(Item::getTenantId);
  }

  public Object orderByProcessInstanceId() {
    return orderBy(Item::getProcessInstanceId);
  }

  @Override
  protected final List<T> candidates() {
    List<String> businessIds =
        instanceFilter.get("businessId") instanceof String key ? List.of(key) : List.of();
    cluster.beforeQuery(
        new Read(
            type + "Query", ignoresFailures, ids(), businessIds, List.of(), this::isRightDespite));
    return items();
  }

  @Override
  protected final Object result(T row) {
    return api.proxy("engine.runtime." + type, row);
  }
}
