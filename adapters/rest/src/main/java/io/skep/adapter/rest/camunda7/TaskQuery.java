package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.api.camunda7.Like;
import io.skep.api.camunda7.TaskCriterion;
import io.skep.domain.search.Tally;
import io.skep.domain.search.Wildcards;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;

/// The filters and orders of a task query, most of which are in the table [TaskCriterion].
final class TaskQuery {
  /// Camunda 7 shows a task from after its create listeners until it is completed.
  private static final List<UserTaskState> OPEN =
      List.of(UserTaskState.CREATED, UserTaskState.ASSIGNING, UserTaskState.UPDATING);

  private TaskQuery() {}

  /// Reads a query, and waits for the instances that it names.
  ///
  /// @throws io.skep.http.Problem 400 if a filter or an order is malformed or not supported
  static Filters read(Request request, Queries queries, NextWaitStates waitStates) {
    Filters query = Filters.of(request);
    query.add(TaskFields.STATE.in(OPEN));
    var sortable = new HashMap<String, Field>();
    var namePatterns = new ArrayList<String>();
    boolean hasCandidate = false;
    for (TaskCriterion each : TaskCriterion.ALL) {
      String name = each.parameter();
      if (name == null) continue;
      Field field = fieldOf(each);
      int before = query.size();
      switch (each.operand()) {
        case KEY -> query.key(name, field);
        case KEYS -> query.anyKey(name, field);
        case TEXT -> query.text(name, field);
        case TEXTS -> query.compareAll(name, field, operatorOf(each));
        case PATTERN -> query.like(name, field);
        case NUMBER -> query.number(name, field, operatorOf(each));
        case DATE -> query.date(name, field, operatorOf(each));
        case PRESENT -> query.flag(name, Condition.compare(field, Operator.EXISTS, true));
        case ABSENT -> query.flag(name, Condition.compare(field, Operator.EXISTS, false));
        case ORDER -> sortable.put(name, field);
        case NAME -> {
          String value = query.value(name);
          if (value != null) namePatterns.add(each.patternFor(value));
        }
      }
      hasCandidate |= each.isOfCandidates() && query.size() > before;
    }
    if (!query.flag("includeAssignedTasks") && hasCandidate)
      query.add(TaskFields.ASSIGNEE.exists(false));
    query.tenants(TaskFields.TENANT_ID);
    readSuspension(query);
    query.variables("processVariables", TaskFields.PROCESS_INSTANCE_KEY);
    query.variables("taskVariables", TaskFields.ELEMENT_INSTANCE_KEY);
    Filters sorted = query.sortedBy(sortable);
    waitStates.await(
        request,
        query.values("processInstanceId", "processInstanceIdIn"),
        query.values("processInstanceBusinessKey", "processInstanceBusinessKeyIn"));
    for (String each : namePatterns) matchName(request, queries, sorted, each);
    return sorted;
  }

  private static Field fieldOf(TaskCriterion criterion) {
    return Entity.TASK.fields().stream()
        .filter(each -> each.askedAs().equals(criterion.field()))
        .findFirst()
        .orElseThrow();
  }

  private static Operator operatorOf(TaskCriterion criterion) {
    return switch (criterion.operator()) {
      case "$eq" -> Operator.EQUAL;
      case "$in" -> Operator.IN;
      case "$notIn" -> Operator.NOT_IN;
      case "$gt" -> Operator.GREATER;
      case "$gte" -> Operator.GREATER_OR_EQUAL;
      case "$lt" -> Operator.LESS;
      case "$lte" -> Operator.LESS_OR_EQUAL;
      default -> throw new IllegalArgumentException(criterion.toString());
    };
  }

  /// Camunda 7 ignores the case of names, and a search does not. So this lists the names of the
  /// tasks that could match, and selects among them.
  private static void matchName(Request request, Queries queries, Filters query, String like) {
    query.add(TaskFields.NAME.compare(Operator.LIKE, Like.wildcards(TaskCriterion.widened(like))));
    var tally = new Tally(Entity.TASK, query.condition(), List.of(TaskFields.NAME), null);
    String pattern = Like.wildcards(like).toUpperCase(Locale.ROOT);
    List<String> names =
        ReadCall.await(queries.count(request.tenants(), tally)).stream()
            .map(group -> String.valueOf(group.values().getFirst()))
            .filter(each -> Wildcards.matches(pattern, each.toUpperCase(Locale.ROOT)))
            .toList();
    query.add(names.isEmpty() ? TaskFields.NAME.exists(false) : TaskFields.NAME.in(names));
  }

  private static void readSuspension(Filters query) {
    var suspended =
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            TaskFields.PROCESS_INSTANCE_KEY,
            ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.SUSPENDED));
    query.flag("suspended", suspended);
    query.flag("active", new Condition.Unrelated(suspended));
  }
}
