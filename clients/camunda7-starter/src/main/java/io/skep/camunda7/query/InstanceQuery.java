package io.skep.camunda7.query;

import io.skep.camunda7.services.Cluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A query for items of process instances, which shows the effects of the caller's own commands.
///
/// @param <T> the implementation of a result
public abstract class InstanceQuery<T> extends ClusterQuery<T> {
  private final Map<String, List<String>> instanceIds = new LinkedHashMap<>();
  private final Map<String, String> relatives = new LinkedHashMap<>();
  private final Map<String, List<Map<String, ?>>> variables = new LinkedHashMap<>();
  private @Nullable String businessKey;

  protected InstanceQuery(Cluster cluster, String type, String resource) {
    super(cluster, type, resource);
  }

  protected final Query<T> whereInstanceIn(String criterion, Collection<String> ids) {
    if (required(ids).isEmpty()) instanceIds.remove(criterion);
    else instanceIds.put(criterion, ids.stream().map(this::required).toList());
    return this;
  }

  /// Compares a field with the key of an instance.
  protected final Query<T> whereKeyOf(String field, String instanceId) {
    relatives.put(field, required(instanceId));
    return this;
  }

  protected final Query<T> whereBusinessKey(String key) {
    businessKey = key;
    return where("businessId", "$eq", key);
  }

  /// Adds a comparison of a variable to the list in `field`.
  protected final Query<T> whereVariable(
      String field, String name, String operator, @Nullable Object value) {
    variables
        .computeIfAbsent(field, absent -> new ArrayList<>())
        .add(cluster.comparison(name, operator, value));
    return this;
  }

  public Object processInstanceId(String id) {
    return whereInstanceIn("id", List.of(required(id)));
  }

  /// Restricts the search to the instances with these keys, of which there is at least one.
  protected void restrict(Map<String, Object> filter, List<String> instanceKeys) {
    filter.put("processInstanceKey", Map.of("$in", instanceKeys));
  }

  @Override
  protected boolean complete(Map<String, Object> filter) {
    filter.putAll(variables);
    for (var relative : relatives.entrySet()) {
      String key = keyOf(relative.getValue());
      if (key == null) return false;
      filter.put(relative.getKey(), key);
    }
    if (instanceIds.isEmpty()) {
      cluster.beforeRead(name(), null, businessKey);
      return true;
    }
    var ids = new LinkedHashSet<>(instanceIds.values().iterator().next());
    instanceIds.values().forEach(ids::retainAll);
    var keys = new ArrayList<String>();
    for (String id : ids) {
      String key = keyOf(id);
      if (key != null) keys.add(key);
    }
    if (!keys.isEmpty()) restrict(filter, keys);
    return !keys.isEmpty();
  }

  /// Returns the key of an instance once the caller's commands for it have had their effect.
  protected final @Nullable String keyOf(String instanceId) {
    cluster.beforeRead(name(), instanceId, null);
    if (cluster.outbox.pendingStart(instanceId) == null) return cluster.keyOf(instanceId);
    throw cluster.failure(
        "Expected the instance '%s' to have started, but its start is still in the outbox. Run the query after the commit",
        instanceId);
  }
}
