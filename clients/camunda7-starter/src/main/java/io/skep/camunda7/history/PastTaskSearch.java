package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.UserTask;
import io.skep.camunda7.query.Like;
import io.skep.camunda7.repository.Definitions;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A `HistoricTaskInstanceQuery`.
final class PastTaskSearch extends PastSearch<PastTask> {
  private static final List<String> ENDED = List.of("COMPLETED", "CANCELED");
  private static final String VARIABLES = "processInstanceVariables";

  PastTaskSearch(Definitions definitions) {
    super(definitions, "HistoricTaskInstance", "user-tasks");
    where("state", "$neq", "CREATING");
  }

  @Override
  protected List<PastTask> rows(List<JsonNode> items) {
    return items.stream().map(each -> new PastTask(definitions, new UserTask(each))).toList();
  }

  public Object taskId(String id) {
    return where("userTaskKey", "$eq", keyIn(id));
  }

  public Object executionId(String id) {
    return where("elementInstanceKey", "$eq", keyIn(id));
  }

  public Object activityInstanceIdIn(String[] ids) {
    return where(
        "elementInstanceKey", "$in", Arrays.stream(required(ids)).map(this::keyIn).toList());
  }

  public Object processInstanceBusinessKey(String key) {
    return whereBusinessKey(key);
  }

  public Object processInstanceBusinessKeyIn(String[] keys) {
    return where("businessId", "$in", keys);
  }

  public Object processInstanceBusinessKeyLike(String pattern) {
    return whereLike("businessId", pattern);
  }

  public Object taskName(String name) {
    required(name);
    return keep("name", each -> name.equalsIgnoreCase(each.getName()));
  }

  public Object taskNameLike(String pattern) {
    return keepMatching("nameLike", PastTask::getName, Like.regex(required(pattern), true));
  }

  public Object taskDefinitionKey(String key) {
    return where("elementId", "$eq", key);
  }

  public Object taskDefinitionKeyIn(String[] keys) {
    return where("elementId", "$in", keys);
  }

  public Object taskDeleteReason(String wanted) {
    if (required(wanted).equals("completed")) return where("state", "$eq", "COMPLETED");
    where("state", "$eq", "CANCELED");
    return keepEqual("reason", PastTask::getDeleteReason, wanted);
  }

  public Object taskAssignee(String userId) {
    return where("assignee", "$eq", userId);
  }

  public Object taskAssigneeLike(String pattern) {
    return whereLike("assignee", pattern);
  }

  public Object taskAssigned() {
    return where("assignee", "$exists", true);
  }

  public Object taskUnassigned() {
    return where("assignee", "$exists", false);
  }

  public Object taskPriority(Integer priority) {
    return where("priority", "$eq", priority);
  }

  public Object finished() {
    return where("state", "$in", ENDED);
  }

  public Object unfinished() {
    return where("state", "$notIn", ENDED);
  }

  public Object processFinished() {
    return keep("processFinished", each -> each.instance().hasEndDate());
  }

  public Object processUnfinished() {
    return keep("processUnfinished", each -> !each.instance().hasEndDate());
  }

  public Object processVariableValueEquals(String name, @Nullable Object value) {
    return whereVariable(VARIABLES, name, "$eq", value);
  }

  public Object processVariableValueNotEquals(String name, @Nullable Object value) {
    return whereVariable(VARIABLES, name, "$neq", value);
  }

  public Object processVariableValueLike(String name, Object value) {
    return whereVariable(VARIABLES, name, "$like", value);
  }

  public Object startedBefore(Date date) {
    return where("creationDate", "$lte", date);
  }

  public Object startedAfter(Date date) {
    return where("creationDate", "$gte", date);
  }

  public Object finishedBefore(Date date) {
    return where("completionDate", "$lte", date);
  }

  public Object finishedAfter(Date date) {
    return where("completionDate", "$gte", date);
  }

  public Object taskDueBefore(Date date) {
    return where("dueDate", "$lt", date);
  }

  public Object taskDueAfter(Date date) {
    return where("dueDate", "$gt", date);
  }

  public Object orderByTaskId() {
    return orderBy(PastTask::getId);
  }

  public Object orderByHistoricActivityInstanceStartTime() {
    return orderBy(PastTask::getStartTime, "creationDate");
  }

  public Object orderByHistoricTaskInstanceEndTime() {
    return orderBy(PastTask::getEndTime, "completionDate");
  }

  public Object orderByHistoricTaskInstanceDuration() {
    return orderBy(PastTask::getDurationInMillis);
  }

  public Object orderByTaskName() {
    return orderBy(PastTask::getName);
  }

  public Object orderByTaskAssignee() {
    return orderBy(PastTask::getAssignee);
  }

  public Object orderByTaskDefinitionKey() {
    return orderBy(PastTask::getTaskDefinitionKey);
  }

  public Object orderByTaskDueDate() {
    return orderBy(PastTask::getDueDate, "dueDate");
  }

  public Object orderByTaskPriority() {
    return orderBy(PastTask::getPriority, "priority");
  }
}
