package io.skep.adapter.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Choice;
import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Reads a search of Tasklist, all of whose properties are optional.
final class TaskQuery {
  private static final int USUAL_SIZE = 50;
  private static final int MOST_VARIABLES = 100;
  private static final Map<String, Field> SORTABLE =
      new TreeMap<>(
          Map.of(
              "creationTime", TaskFields.CREATION_DATE,
              "completionTime", TaskFields.COMPLETION_DATE,
              "followUpDate", TaskFields.FOLLOW_UP_DATE,
              "dueDate", TaskFields.DUE_DATE,
              "priority", TaskFields.PRIORITY));
  private static final List<String> CURSORS =
      List.of("searchAfter", "searchAfterOrEqual", "searchBefore", "searchBeforeOrEqual");

  private final JsonBody body;
  private final List<Condition> all = new ArrayList<>();

  private TaskQuery(JsonBody body) {
    this.body = body;
  }

  /// Leaves `includeVariables` to the caller.
  ///
  /// @throws Problem if it is no such search
  static Search read(JsonBody body) {
    Condition filter = new TaskQuery(body).filter();
    List<Order> orders =
        SearchParts.orders(body, SORTABLE::get, String.join(", ", SORTABLE.keySet()));
    if (orders.isEmpty()) {
      boolean areCompleted = "COMPLETED".equals(body.text("state"));
      orders =
          List.of(
              new Order(
                  areCompleted ? TaskFields.COMPLETION_DATE : TaskFields.CREATION_DATE, true));
    }
    return new Search(Entity.TASK, filter, orders, page(body, orders), false);
  }

  private static Page page(JsonBody body, List<Order> orders) {
    int size = SearchParts.size(body, "pageSize", USUAL_SIZE);
    Page page = null;
    for (String name : CURSORS) {
      Cursor cursor = SearchParts.cursor(body, name, orders);
      if (cursor == null) continue;
      if (page != null)
        throw Problem.invalid(
            "Expected at most one of %s, but there are more".formatted(String.join(", ", CURSORS)));
      boolean isAfter = name.startsWith("searchAfter");
      // Ids decide last and rise, so the place next to a task takes that task in.
      if (name.endsWith("OrEqual"))
        cursor = new Cursor(cursor.values(), cursor.id() + (isAfter ? -1 : 1));
      page = new Page(size, 0, isAfter ? cursor : null, isAfter ? null : cursor);
    }
    return page == null ? Page.first(size) : page;
  }

  private Condition filter() {
    choice("state", TaskFields.STATE, TaskJson::state);
    choice("implementation", TaskFields.IMPLEMENTATION, TaskJson::implementation);
    if (body.has("assigned")) all.add(TaskFields.ASSIGNEE.exists(body.bool("assigned", true)));
    text("assignee", TaskFields.ASSIGNEE);
    texts("assignees", TaskFields.ASSIGNEE);
    text("candidateGroup", TaskFields.CANDIDATE_GROUPS);
    texts("candidateGroups", TaskFields.CANDIDATE_GROUPS);
    text("candidateUser", TaskFields.CANDIDATE_USERS);
    texts("candidateUsers", TaskFields.CANDIDATE_USERS);
    text("taskDefinitionId", TaskFields.ELEMENT_ID);
    texts("tenantIds", TaskFields.TENANT_ID);
    key("processDefinitionKey", TaskFields.PROCESS_DEFINITION_KEY);
    key("processInstanceKey", TaskFields.PROCESS_INSTANCE_KEY);
    dates("followUpDate", TaskFields.FOLLOW_UP_DATE);
    dates("dueDate", TaskFields.DUE_DATE);
    JsonBody priority = body.child("priority");
    priority(priority, "eq", Operator.EQUAL);
    priority(priority, "gt", Operator.GREATER);
    priority(priority, "gte", Operator.GREATER_OR_EQUAL);
    priority(priority, "lt", Operator.LESS);
    priority(priority, "lte", Operator.LESS_OR_EQUAL);
    variables();
    return new Condition.All(List.copyOf(all));
  }

  private <E extends Enum<E> & Choice> void choice(
      String name, ChoiceField<E> field, Function<E, String> word) {
    String said = body.text(name);
    if (said == null) return;
    List<E> choices =
        field.choices().stream().map(choice -> requireNonNull(field.typed(choice))).toList();
    List<E> meant = choices.stream().filter(choice -> word.apply(choice).equals(said)).toList();
    if (meant.isEmpty())
      throw body.unreadable(
          name,
          "one of " + choices.stream().map(word).distinct().collect(Collectors.joining(", ")));
    all.add(field.in(meant));
  }

  private void text(String name, Field field) {
    String text = body.text(name);
    if (text != null) all.add(Condition.compare(field, Operator.EQUAL, text));
  }

  private void texts(String name, Field field) {
    List<String> texts = body.texts(name);
    if (!texts.isEmpty()) all.add(Condition.compare(field, Operator.IN, texts.toArray()));
  }

  private void key(String name, TypedField<Long> field) {
    if (body.has(name)) all.add(field.equalTo(body.key(name, 0)));
  }

  private void dates(String name, TypedField<Long> field) {
    JsonBody range = body.child(name);
    if (range.has("from")) all.add(field.compare(Operator.GREATER_OR_EQUAL, range.time("from", 0)));
    if (range.has("to")) all.add(field.compare(Operator.LESS_OR_EQUAL, range.time("to", 0)));
  }

  private void priority(JsonBody range, String name, Operator operator) {
    if (range.has(name)) all.add(TaskFields.PRIORITY.compare(operator, range.number(name, 0)));
  }

  /// As the filter `variables` of `/v2/tasks/search`, which also knows how to keep it cheap.
  private void variables() {
    List<JsonBody> asked = body.children("taskVariables");
    if (asked.isEmpty()) return;
    if (asked.size() > MOST_VARIABLES)
      throw body.unreadable("taskVariables", "at most %d variables".formatted(MOST_VARIABLES));
    ObjectNode search = JsonNodeFactory.instance.objectNode();
    ObjectNode filter = search.putObject("filter");
    if ("CREATED".equals(body.text("state")))
      filter.putObject("state").putArray("$notIn").add("COMPLETED").add("CANCELED");
    ArrayNode variables = filter.putArray("variables");
    for (JsonBody each : asked) {
      if (!each.text("operator", "eq").equals("eq")) throw each.unreadable("operator", "eq");
      variables
          .addObject()
          .put("name", each.neededText("name"))
          .put("value", new String(TaskInput.json(each), UTF_8));
    }
    all.add(SearchReader.filter(Entity.TASK, search));
  }
}
