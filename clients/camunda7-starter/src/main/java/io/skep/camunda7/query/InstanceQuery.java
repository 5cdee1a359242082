package io.skep.camunda7.query;

import io.skep.api.camunda7.TaskCriterion;
import io.skep.camunda7.api.CriteriaTable;
import io.skep.camunda7.services.Cluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A query for items of process instances, which shows the effects of the caller's own commands.
///
/// @param <T> the implementation of a result
public abstract class InstanceQuery<T> extends ClusterQuery<T> implements CriteriaTable {
  private final Map<String, List<String>> instanceIds = new LinkedHashMap<>();
  private final Map<String, String> relatives = new LinkedHashMap<>();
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

  /// These queries name the criteria for tasks, executions and instances as `TaskQuery` does.
  @Override
  public final @Nullable Consumer<Object[]> criterion(String method) {
    TaskCriterion row = TaskCriterion.ofMethod(method);
    if (row == null) {
      String list = method.startsWith("process") ? "processInstanceVariables" : "variables";
      return VariableCriteria.of(
          method, (name, operator, value) -> whereVariable(list, name, operator, value));
    }
    String field = row.field();
    return switch (row.operand()) {
      case KEY -> given -> where(field, "$eq", keyIn((String) given[0]));
      case KEYS -> given -> whereKeyIn(field, Arrays.asList((String[]) required(given[0])));
      case PATTERN -> given -> whereLike(field, (String) given[0]);
      case PRESENT -> given -> where(field, "$exists", true);
      case ABSENT -> given -> where(field, "$exists", false);
      case TEXT, TEXTS, NUMBER, DATE -> given -> where(field, row.operator(), given[0]);
      case NAME, ORDER -> null;
    };
  }

  public Object processInstanceIdIn(String[] ids) {
    return whereInstanceIn("ids", Arrays.asList(required(ids)));
  }

  public Object processInstanceBusinessKey(String key) {
    businessKey = key;
    return where("businessId", "$eq", key);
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
    for (var relative : relatives.entrySet()) {
      String key = keyOf(relative.getValue());
      if (key == null) return false;
      filter.put(relative.getKey(), key);
    }
    if (instanceIds.isEmpty()) {
      cluster.beforeRead(name(), ignoresFailures, null, businessKey);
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
    cluster.beforeRead(name(), ignoresFailures, instanceId, null);
    if (cluster.outbox.pendingStart(instanceId) == null) return cluster.keyOf(instanceId);
    throw cluster.failure(
        "Expected the instance '%s' to have started, but its start is still in the outbox. Run the query after the commit",
        instanceId);
  }
}
