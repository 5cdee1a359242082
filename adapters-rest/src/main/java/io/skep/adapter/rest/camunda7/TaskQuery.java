package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.search.Tally;
import io.skep.domain.search.Wildcards;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import io.skep.port.in.query.Queries;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The filters and orders of a task query.
final class TaskQuery {
  /// Camunda 7 shows a task from after its create listeners until it is completed.
  private static final List<UserTaskState> OPEN =
      List.of(UserTaskState.CREATED, UserTaskState.ASSIGNING, UserTaskState.UPDATING);

  private static final Map<String, Field> SORTABLE =
      Map.of(
          "created", TaskFields.CREATION_DATE,
          "dueDate", TaskFields.DUE_DATE,
          "followUpDate", TaskFields.FOLLOW_UP_DATE,
          "priority", TaskFields.PRIORITY,
          "name", TaskFields.NAME);

  private TaskQuery() {}

  /// Reads a query, and waits for the instances that it names.
  ///
  /// @throws io.skep.http.Problem 400 if a filter or an order is malformed or not supported
  static Filters read(Request request, Queries queries, NextWaitStates waitStates) {
    Filters query = Filters.of(request);
    query.add(TaskFields.STATE.in(OPEN));
    readProcess(query);
    readTask(query);
    readPeople(query);
    query.variables("processVariables", TaskFields.PROCESS_INSTANCE_KEY);
    query.variables("taskVariables", TaskFields.ELEMENT_INSTANCE_KEY);
    String name = query.value("name");
    String like = query.value("nameLike");
    Filters sorted = query.sortedBy(SORTABLE);
    waitStates.await(
        request,
        query.values("processInstanceId", "processInstanceIdIn"),
        query.values("processInstanceBusinessKey", "processInstanceBusinessKeyIn"));
    if (name != null) matchName(request, queries, sorted, name.replaceAll("[%_\\\\]", "\\\\$0"));
    if (like != null) matchName(request, queries, sorted, like);
    return sorted;
  }

  /// Camunda 7 ignores the case of names, and a search does not. So this lists the names of the
  /// tasks that could match, and selects among them.
  private static void matchName(Request request, Queries queries, Filters query, String like) {
    String shape = like.contains("\\") ? "%" : like.replaceAll("\\p{L}", "_");
    query.add(TaskFields.NAME.compare(Operator.LIKE, Filters.wildcards(shape)));
    var tally = new Tally(Entity.TASK, query.condition(), List.of(TaskFields.NAME), null);
    String pattern = Filters.wildcards(like).toUpperCase(Locale.ROOT);
    List<String> names =
        ReadCall.await(queries.count(request.tenants(), tally)).stream()
            .map(group -> String.valueOf(group.values().getFirst()))
            .filter(each -> Wildcards.matches(pattern, each.toUpperCase(Locale.ROOT)))
            .toList();
    query.add(names.isEmpty() ? TaskFields.NAME.exists(false) : TaskFields.NAME.in(names));
  }

  private static void readProcess(Filters query) {
    query.keys("processInstanceId", TaskFields.PROCESS_INSTANCE_KEY);
    query.keys("executionId", TaskFields.ELEMENT_INSTANCE_KEY);
    query.keys("processDefinitionId", TaskFields.PROCESS_DEFINITION_KEY);
    query.texts("processDefinitionKey", TaskFields.PROCESS_DEFINITION_ID);
    query.texts("processInstanceBusinessKey", TaskFields.BUSINESS_ID);
    query.like("processInstanceBusinessKeyLike", TaskFields.BUSINESS_ID);
    query.tenants(TaskFields.TENANT_ID);
    var suspended =
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            TaskFields.PROCESS_INSTANCE_KEY,
            ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.SUSPENDED));
    query.flag("suspended", suspended);
    query.flag("active", new Condition.Unrelated(suspended));
  }

  private static void readTask(Filters query) {
    query.keys("taskId", TaskFields.USER_TASK_KEY);
    query.texts("taskDefinitionKey", TaskFields.ELEMENT_ID);
    query.like("taskDefinitionKeyLike", TaskFields.ELEMENT_ID);
    query.number("priority", TaskFields.PRIORITY, Operator.EQUAL);
    query.number("minPriority", TaskFields.PRIORITY, Operator.GREATER_OR_EQUAL);
    query.number("maxPriority", TaskFields.PRIORITY, Operator.LESS_OR_EQUAL);
    dates(query, "createdOn", "created", TaskFields.CREATION_DATE);
    dates(query, "dueDate", "due", TaskFields.DUE_DATE);
    dates(query, "followUpDate", "followUp", TaskFields.FOLLOW_UP_DATE);
  }

  /// As in Camunda 7, a filter by candidates leaves out assigned tasks by default.
  private static void readPeople(Filters query) {
    query.texts("assignee", TaskFields.ASSIGNEE);
    query.like("assigneeLike", TaskFields.ASSIGNEE);
    query.flag("assigned", TaskFields.ASSIGNEE.exists(true));
    query.flag("unassigned", TaskFields.ASSIGNEE.exists(false));
    int before = query.size();
    query.text("candidateUser", TaskFields.CANDIDATE_USERS);
    query.text("candidateGroup", TaskFields.CANDIDATE_GROUPS);
    query.anyOf("candidateGroups", TaskFields.CANDIDATE_GROUPS);
    if (!query.flag("includeAssignedTasks") && query.size() > before)
      query.add(TaskFields.ASSIGNEE.exists(false));
  }

  private static void dates(
      Filters query, String exactName, String prefix, TypedField<Long> field) {
    query.date(exactName, field, Operator.EQUAL);
    query.date(prefix + "After", field, Operator.GREATER);
    query.date(prefix + "Before", field, Operator.LESS);
  }
}
