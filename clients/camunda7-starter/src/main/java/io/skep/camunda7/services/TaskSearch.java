package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.spring.client.InstanceIds;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A `TaskQuery`.
public final class TaskSearch extends Search {
  private final Supplier<@Nullable UserGroups> userGroups;
  private @Nullable String candidateUser;
  private boolean hasCandidate;
  private boolean includesAssigned;
  private boolean matchesNothing;
  private @Nullable Boolean isSuspended;

  TaskSearch(Cluster cluster, Supplier<@Nullable UserGroups> userGroups) {
    super(cluster, "user-tasks", "processInstanceVariables");
    this.userGroups = userGroups;
    where("state", "$in", UserTask.OPEN);
  }

  @Override
  Object result(JsonNode item) {
    String completion = "/" + item.path("userTaskKey").asText() + "/completion";
    if (cluster.outbox.uncommitted().stream().anyMatch(each -> each.path().endsWith(completion)))
      throw new UnsupportedCallException(
          "A query that finds a task which the current transaction completes",
          "The instance continues when the transaction commits. Run the query after the commit.");
    return cluster.api.proxy("engine.task.Task", new UserTask(cluster, item));
  }

  @Override
  boolean complete(Map<String, Object> filter) {
    if (matchesNothing) return false;
    if (hasCandidate && !includesAssigned) restrict(filter, "assignee", "$exists", false);
    if (candidateUser != null) filter.put("$or", candidacies(candidateUser));
    if (isSuspended == null) return true;
    var instances = new LinkedHashMap<String, Object>(Map.of("state", "SUSPENDED"));
    for (String field : List.of("processInstanceKey", "processDefinitionId", "tenantId"))
      if (filter.containsKey(field)) instances.put(field, filter.get(field));
    List<String> keys =
        cluster.search("process-instances", instances).stream()
            .map(each -> each.path("processInstanceKey").asText())
            .toList();
    if (keys.isEmpty()) return !isSuspended;
    restrict(filter, "processInstanceKey", isSuspended ? "$in" : "$notIn", keys);
    return true;
  }

  private static void restrict(
      Map<String, Object> filter, String field, String operator, Object value) {
    var operators = new LinkedHashMap<Object, Object>();
    if (filter.get(field) instanceof Map<?, ?> earlier) operators.putAll(earlier);
    operators.put(operator, value);
    filter.put(field, operators);
  }

  private List<Map<String, ?>> candidacies(String user) {
    UserGroups directory = userGroups.get();
    if (directory == null)
      throw new UnsupportedCallException(
          "TaskQuery.taskCandidateUser without the user's groups",
          "Declare a bean of the type io.skep.camunda7.services.UserGroups.");
    Collection<String> groups = directory.groupsOf(user);
    Map<String, ?> named = Map.of("candidateUser", user);
    return groups.isEmpty()
        ? List.of(named)
        : List.of(named, Map.of("candidateGroup", Map.of("$in", groups)));
  }

  public Search taskId(String id) {
    return taskIdIn(new String[] {cluster.required("a task ID", id)});
  }

  public Search taskIdIn(String[] ids) {
    List<String> keys = Arrays.stream(ids).filter(InstanceIds::isKey).toList();
    matchesNothing |= keys.isEmpty();
    return where("userTaskKey", "$in", keys);
  }

  public Search taskCandidateUser(String user) {
    hasCandidate = true;
    candidateUser = cluster.required("a candidate user", user);
    return this;
  }

  public Search taskCandidateGroup(String group) {
    hasCandidate = true;
    return where("candidateGroup", "$eq", group);
  }

  public Search taskCandidateGroupIn(List<String> groups) {
    hasCandidate = true;
    matchesNothing |= cluster.required("candidate groups", groups).isEmpty();
    return where("candidateGroup", "$in", groups);
  }

  public Search includeAssignedTasks() {
    includesAssigned = true;
    return this;
  }

  public Search active() {
    isSuspended = false;
    return this;
  }

  public Search suspended() {
    isSuspended = true;
    return this;
  }

  /// Form keys are always available.
  public Search initializeFormKeys() {
    return this;
  }

  /// Skep has no subtasks.
  public Search excludeSubtasks() {
    return this;
  }

  public Search processInstanceIdIn(String[] ids) {
    return whereInstance(Arrays.asList(ids));
  }

  public Search processInstanceBusinessKeyIn(String[] keys) {
    return whereIn("businessId", "$in", keys);
  }

  public Search taskDefinitionKey(String key) {
    return where("elementId", "$eq", key);
  }

  public Search taskDefinitionKeyIn(String[] keys) {
    return whereIn("elementId", "$in", keys);
  }

  public Search taskDefinitionKeyLike(String pattern) {
    return whereLike("elementId", pattern);
  }

  public Search taskName(String name) {
    return where("name", "$eq", name);
  }

  public Search taskNameLike(String pattern) {
    return whereLike("name", pattern);
  }

  public Search taskAssignee(String user) {
    return where("assignee", "$eq", user);
  }

  public Search taskAssigneeIn(String[] users) {
    return whereIn("assignee", "$in", users);
  }

  public Search taskAssigneeLike(String pattern) {
    return whereLike("assignee", pattern);
  }

  public Search taskAssigned() {
    return where("assignee", "$exists", true);
  }

  public Search taskUnassigned() {
    return where("assignee", "$exists", false);
  }

  public Search taskPriority(Integer priority) {
    return where("priority", "$eq", priority);
  }

  public Search taskMinPriority(Integer priority) {
    return where("priority", "$gte", priority);
  }

  public Search taskMaxPriority(Integer priority) {
    return where("priority", "$lte", priority);
  }

  public Search taskCreatedBefore(Date date) {
    return where("creationDate", "$lt", date);
  }

  public Search taskCreatedAfter(Date date) {
    return where("creationDate", "$gt", date);
  }

  public Search dueBefore(Date date) {
    return where("dueDate", "$lt", date);
  }

  public Search dueAfter(Date date) {
    return where("dueDate", "$gt", date);
  }

  public Search followUpBefore(Date date) {
    return where("followUpDate", "$lt", date);
  }

  public Search followUpAfter(Date date) {
    return where("followUpDate", "$gt", date);
  }

  public Search processVariableValueEquals(String name, @Nullable Object value) {
    return whereVariable(name, "$eq", value);
  }

  public Search processVariableValueNotEquals(String name, @Nullable Object value) {
    return whereVariable(name, "$neq", value);
  }

  public Search processVariableValueGreaterThan(String name, @Nullable Object value) {
    return whereVariable(name, "$gt", value);
  }

  public Search processVariableValueGreaterThanOrEquals(String name, @Nullable Object value) {
    return whereVariable(name, "$gte", value);
  }

  public Search processVariableValueLessThan(String name, @Nullable Object value) {
    return whereVariable(name, "$lt", value);
  }

  public Search processVariableValueLessThanOrEquals(String name, @Nullable Object value) {
    return whereVariable(name, "$lte", value);
  }

  public Search processVariableValueLike(String name, @Nullable Object value) {
    return whereVariable(name, "$like", value);
  }

  public Search orderByTaskName() {
    return orderBy("name");
  }

  public Search orderByTaskPriority() {
    return orderBy("priority");
  }

  public Search orderByTaskCreateTime() {
    return orderBy("creationDate");
  }

  public Search orderByDueDate() {
    return orderBy("dueDate");
  }

  public Search orderByFollowUpDate() {
    return orderBy("followUpDate");
  }

  /// IDs are keys, which each partition gives out in the order of creation.
  public Search orderByTaskId() {
    return orderByTaskCreateTime();
  }
}
