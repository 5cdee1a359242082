package io.skep.camunda7.services;

import io.skep.camunda7.query.ClusterQuery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the queries for running instances and open tasks have in common. They refuse to run only if
/// an uncommitted command can change their results.
///
/// @param <T> the implementation of a result
public abstract class Search<T> extends ClusterQuery<T> {
  private @Nullable List<String> instanceIds;

  /// The instances, executions and tasks that other criteria restrict the results to, or below.
  final List<String> relatedIds = new ArrayList<>();

  Search(Cluster cluster, String type, String resource) {
    super(cluster, type, resource);
  }

  /// Returns whether the results are right although Skep has not seen this change.
  abstract boolean isRightDespite(Change change);

  final Object whereInstance(@Nullable Collection<String> ids) {
    var given = new ArrayList<>(cluster.required("process instance IDs", ids));
    if (instanceIds != null) given.retainAll(instanceIds);
    instanceIds = given;
    return this;
  }

  public Object processInstanceId(String id) {
    return whereInstance(List.of(cluster.required("a process instance ID", id)));
  }

  public Object processInstanceBusinessKey(String key) {
    return where("businessId", "$eq", key);
  }

  public Object processInstanceBusinessKeyLike(String pattern) {
    return whereLike("businessId", pattern);
  }

  public Object processDefinitionKey(String key) {
    return where("processDefinitionId", "$eq", key);
  }

  public Object processDefinitionKeyIn(String[] keys) {
    return where("processDefinitionId", "$in", keys);
  }

  public Object processDefinitionId(String id) {
    String key = cluster.definitionKeyOf(cluster.required("a process definition ID", id));
    return where("processDefinitionKey", "$eq", key);
  }

  /// Returns the values that the query restricts a field to, or none.
  private static List<String> valuesOf(String field, Map<String, Object> filter) {
    if (!(filter.get(field) instanceof Map<?, ?> operators)) return List.of();
    if (operators.get("$eq") instanceof String one) return List.of(one);
    return operators.get("$in") instanceof List<?> some
        ? some.stream().map(String::valueOf).toList()
        : List.of();
  }

  @Override
  protected boolean complete(Map<String, Object> filter) {
    if (instanceIds != null && instanceIds.isEmpty()) return false;
    // A failed step changes the result of these criteria, so they cannot ignore it.
    boolean seesSteps = compares("elementId") || comparesVariables();
    cluster.beforeQuery(
        new Read(
            name(),
            ignoresFailures && !seesSteps,
            instanceIds != null ? instanceIds : relatedIds,
            valuesOf("businessId", filter),
            valuesOf("processDefinitionId", filter),
            this::isRightDespite));
    if (instanceIds == null) return true;
    List<String> keys = instanceIds.stream().map(cluster::keyOf).filter(Objects::nonNull).toList();
    filter.put("processInstanceKey", Map.of("$in", keys));
    return !keys.isEmpty();
  }
}
