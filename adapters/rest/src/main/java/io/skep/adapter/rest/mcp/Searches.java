package io.skep.adapter.rest.mcp;

import static io.skep.adapter.rest.mcp.InputSchema.choice;
import static io.skep.adapter.rest.mcp.InputSchema.list;
import static io.skep.adapter.rest.mcp.InputSchema.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Use;
import io.skep.http.Problem;
import java.util.List;
import java.util.Map;

/// Tools that search. Their schemas follow from the fields of their entities.
final class Searches {
  /// Items of a page unless the call says otherwise.
  static final int USUAL_ITEMS = 20;

  static final int MOST_ITEMS = 100;

  private static final String FILTER =
      "All given properties must match. Each is an exact value, or an object of operators: $eq, $neq, $exists, $in, $notIn, $like (with * and ?) for strings, $gt, $gte, $lt, $lte for numbers and dates. Example: {\"$in\":[\"a\",\"b\"]}";

  private Searches() {}

  static Tool of(String name, Entity entity, String description) {
    return new Tool(
        name,
        Tool.Effect.READS,
        description,
        addTo(new InputSchema(), entity),
        (arguments, api) -> page(api, entity.path() + "/search", arguments.without()));
  }

  /// Adds filter, sort and page.
  static InputSchema addTo(InputSchema schema, Entity entity) {
    List<String> sortable =
        entity.fields().stream().filter(field -> field.is(Use.SORT)).map(Field::askedAs).toList();
    var order =
        new InputSchema()
            .needing("field", choice(sortable))
            .with("order", choice(List.of("ASC", "DESC")));
    var page =
        new InputSchema()
            .with(
                "limit",
                "integer",
                "1 to %d, %d by default. A page of large items may have fewer"
                    .formatted(MOST_ITEMS, USUAL_ITEMS))
            .with("after", "string", "The endCursor of the previous page");
    return schema
        .with("filter", filter(entity).toMap(FILTER))
        .with("sort", list(order.toMap(), ""))
        .with("page", page.toMap());
  }

  private static InputSchema filter(Entity entity) {
    var filter = new InputSchema();
    for (Field field : entity.fields())
      if (field.is(Use.FILTER)) filter.with(field.askedAs(), comparison(field));
    Map<String, Object> variable =
        new InputSchema()
            .needing("name", value("string", ""))
            .needing(
                "value",
                value(List.of("string", "object"), "Serialized JSON: \"42\", \"\\\"a\\\"\""))
            .toMap();
    if (entity == Entity.PROCESS_INSTANCE)
      filter.with("variables", list(variable, "Variables of the process instance"));
    if (entity == Entity.USER_TASK)
      filter.with("processInstanceVariables", list(variable, "Variables of its process instance"));
    return filter;
  }

  private static Map<String, Object> comparison(Field field) {
    List<String> text = List.of("string", "object");
    return switch (field.type()) {
      case BOOLEAN -> value("boolean", "");
      case INTEGER -> value(List.of("integer", "object"), "");
      case DATE -> value(text, "ISO 8601");
      case CHOICE -> value(text, "One of " + String.join(", ", field.choices()));

      case TEXT, TEXTS, KEY, JSON -> value(text, "");
    };
  }

  /// Runs a search. A page that is too large is asked for again with fewer items, so that its
  /// cursor is that of its last item.
  static JsonNode page(Api api, String path, ObjectNode search) {
    if (!search.hasNonNull("page")) search.putObject("page");
    if (!(search.get("page") instanceof ObjectNode page))
      throw Problem.invalid("Expected page to be an object, but it is " + search.get("page"));
    int limit = limit(page);
    while (true) {
      page.put("limit", limit);
      byte[] answer = api.send("POST", path, search);
      if (limit == 1 || AnswerLimit.fits(answer)) return Trees.read(answer);
      limit /= 2;
    }
  }

  private static int limit(ObjectNode page) {
    if (!page.hasNonNull("limit")) return USUAL_ITEMS;
    JsonNode limit = page.path("limit");
    if (limit.isInt() && limit.intValue() >= 1 && limit.intValue() <= MOST_ITEMS)
      return limit.intValue();
    throw Problem.invalid(
        "Expected page.limit to be 1 to %d, but it is %s: use page.after for more results"
            .formatted(MOST_ITEMS, limit));
  }
}
