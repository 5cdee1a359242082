package io.skep.mover.camunda8.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.http.Endpoint;
import io.skep.mover.http.Refusal;
import io.skep.mover.source.Json;
import io.skep.mover.source.MoveException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/// Searches whose answers are read whole. Most fit one page, and then cost one request.
///
/// @param api at `/v2`
record Searches(Endpoint api) {
  private static final int PAGE_SIZE = 1_000;

  static ObjectNode where(String field, long key) {
    return Json.object().put(field, Long.toString(key));
  }

  /// @param entity such as `jobs`
  List<JsonNode> all(String entity, ObjectNode filter) {
    String query = entity.equals("variables") ? "?truncateValues=false" : "";
    ObjectNode body = Json.object().set("filter", filter);
    ObjectNode page = body.putObject("page").put("limit", PAGE_SIZE);
    var items = new ArrayList<JsonNode>();
    while (true) {
      JsonNode answer = api.post("/" + entity + "/search" + query, body);
      answer.path("items").forEach(items::add);
      JsonNode told = answer.path("page");
      // The count may be that of a capped search, so a full page is never the last.
      boolean isAll =
          answer.path("items").size() < PAGE_SIZE
              && items.size() >= told.path("totalItems").asLong()
              && !told.path("hasMoreTotalItems").asBoolean();
      if (isAll || answer.path("items").isEmpty() || !told.path("endCursor").isTextual())
        return items;
      page.set("after", told.path("endCursor"));
    }
  }

  /// The first item, or a missing node.
  JsonNode first(String entity, ObjectNode filter) {
    ObjectNode body = Json.object().set("filter", filter);
    body.putObject("page").put("limit", 1);
    return api.post("/" + entity + "/search", body).path("items").path(0);
  }

  /// Whether the source's version has a search.
  boolean has(String entity) {
    try {
      var _ = first(entity, Json.object());
      return true;
    } catch (Refusal e) {
      if (e.status() == 404 || e.status() == 405) return false;
      throw e;
    }
  }

  /// In epoch milliseconds; 0 if the item has none.
  static long timeOf(JsonNode item, String field) {
    if (!item.hasNonNull(field)) return 0;
    String text = item.path(field).asText();
    try {
      return OffsetDateTime.parse(text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
          .toInstant()
          .toEpochMilli();
    } catch (DateTimeParseException e) {
      throw new MoveException("Expected a time as %s, but got '%s'".formatted(field, text), e);
    }
  }
}
