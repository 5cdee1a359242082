package io.skep.mover.camunda8.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.OffsetTimes;
import io.skep.api.Refusal;
import io.skep.api.Search;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/// Searches whose answers are read whole. Most fit one page, and then cost one request.
///
/// @param api at `/v2`
record Searches(Endpoint api) {
  static ObjectNode where(String field, long key) {
    return Json.object().put(field, Long.toString(key));
  }

  /// @param entity such as `jobs`
  List<JsonNode> all(String entity, ObjectNode filter) {
    String query = entity.equals("variables") ? "?truncateValues=false" : "";
    return new ArrayList<>(new Search(entity, query).matching(filter).all(api, item -> item));
  }

  /// The first item, or a missing node.
  JsonNode first(String entity, ObjectNode filter) {
    return new Search(entity).matching(filter).limit(1).ask(api).path("items").path(0);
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
      return OffsetTimes.parse(text).toInstant().toEpochMilli();
    } catch (DateTimeParseException e) {
      throw new ClientException("Expected a time as %s, but got '%s'".formatted(field, text), e);
    }
  }
}
