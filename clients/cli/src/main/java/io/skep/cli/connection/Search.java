package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/// A search of the REST API, built up filter by filter.
public final class Search {
  private static final int PAGE = 1_000;

  private final String path;
  private final ObjectNode body = JsonNodeFactory.instance.objectNode();
  private final ObjectNode filter = body.putObject("filter");

  /// @param entity as the API has it, such as `jobs`
  public Search(String entity) {
    path = "/" + entity + "/search";
  }

  /// Nothing is asked for if there is no value.
  public Search where(String field, @Nullable String value) {
    if (value == null) return this;
    if (value.contains("*")) filter.putObject(field).put("$like", value);
    else filter.put(field, value);
    return this;
  }

  public Search where(String field, long key) {
    return where(field, Long.toString(key));
  }

  public Search whereNumber(String field, long number) {
    filter.put(field, number);
    return this;
  }

  public Search where(String field, boolean value) {
    filter.put(field, value);
    return this;
  }

  /// Those that have no value in a field.
  public Search without(String field) {
    filter.putObject(field).put("$exists", false);
    return this;
  }

  /// A condition as the API has it, such as `{"$in": [..]}`.
  public Search matching(String field, JsonNode condition) {
    filter.set(field, condition);
    return this;
  }

  /// All conditions of a filter.
  public Search matching(ObjectNode conditions) {
    filter.setAll(conditions);
    return this;
  }

  /// The conditions so far.
  public ObjectNode filter() {
    return filter;
  }

  public Search newestFirst(String field) {
    return sorted(field, "DESC");
  }

  /// Among those that are equal by the order so far.
  public Search thenNewestFirst(String field) {
    body.withArray("sort").addObject().put("field", field).put("order", "DESC");
    return this;
  }

  public Search sorted(String field, String order) {
    body.putArray("sort").addObject().put("field", field).put("order", order);
    return this;
  }

  public Search limit(int limit) {
    body.putObject("page").put("limit", limit);
    return this;
  }

  public JsonNode ask(Server server) {
    return server.post(path, body);
  }

  /// The items of all pages.
  public ArrayNode all(Server server) {
    ArrayNode items = body.arrayNode();
    ObjectNode page = body.putObject("page").put("limit", PAGE);
    while (true) {
      JsonNode answer = ask(server);
      answer.path("items").forEach(items::add);
      JsonNode told = answer.path("page");
      boolean hasMore =
          told.path("hasMoreTotalItems").asBoolean()
              || items.size() < told.path("totalItems").asLong();
      if (!hasMore || answer.path("items").isEmpty()) return items;
      page.set("after", told.path("endCursor"));
    }
  }
}
