package io.skep.mover.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.source.Json;
import java.util.Collections;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Searches of `/v2`, whose pages are fetched as they are needed.
public final class Pages {
  private static final int SIZE = 1_000;

  private Pages() {}

  /// All items that a filter finds.
  ///
  /// @param entity such as `process-instances`
  /// @param keyField by which the items ascend
  public static Stream<JsonNode> of(Endpoint api, String entity, JsonNode filter, String keyField) {
    ObjectNode body = Json.object().set("filter", filter);
    body.putArray("sort").addObject().put("field", keyField).put("order", "ASC");
    ObjectNode page = body.putObject("page").put("limit", SIZE);
    var items =
        new Spliterators.AbstractSpliterator<JsonNode>(Long.MAX_VALUE, Spliterator.ORDERED) {
          private Iterator<JsonNode> rest = Collections.emptyIterator();
          private boolean isOver;

          @Override
          public boolean tryAdvance(Consumer<? super JsonNode> action) {
            // A page may end early, so only an empty one is the last.
            if (!rest.hasNext() && !isOver) {
              JsonNode answer = api.post("/" + entity + "/search", body);
              rest = answer.path("items").iterator();
              isOver = !rest.hasNext() || !answer.at("/page/endCursor").isTextual();
              page.set("after", answer.at("/page/endCursor"));
            }
            if (!rest.hasNext()) return false;
            action.accept(rest.next());
            return true;
          }
        };
    return StreamSupport.stream(items, false);
  }

  /// How many there are; -1 if there are more than the server counts.
  public static long count(Endpoint api, String entity, JsonNode filter) {
    ObjectNode body = Json.object().set("filter", filter);
    body.putObject("page").put("limit", 1);
    JsonNode page = api.post("/" + entity + "/search", body).path("page");
    return page.path("hasMoreTotalItems").asBoolean() ? -1 : page.path("totalItems").asLong();
  }
}
