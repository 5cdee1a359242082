package io.skep.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.FoundPage;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// A search of the REST API, built up filter by filter.
public final class Search {
  private static final int PAGE = 1_000;

  /// Sends the requests of a search.
  public interface Client {
    /// Posts JSON to a path below `/v2` and returns the response.
    JsonNode post(String path, JsonNode body);
  }

  private final String path;
  private final ObjectNode body = Json.object();
  private final ObjectNode filter = body.putObject("filter");

  /// @param entity as the API has it, such as `jobs`
  public Search(String entity) {
    this(entity, "");
  }

  /// A search with parameters in its URL.
  ///
  /// @param query empty, or beginning with `?`
  public Search(String entity, String query) {
    path = "/" + entity + "/search" + query;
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

  /// Returns one page.
  ///
  /// @param page its record, such as `JobPage::new`
  public <T> T ask(Client client, Function<JsonNode, T> page) {
    return page.apply(ask(client));
  }

  public JsonNode ask(Client client) {
    return client.post(path, body);
  }

  /// Returns the first item, or `null` if nothing matches.
  public <T> @Nullable T first(Client client, Function<JsonNode, T> item) {
    JsonNode items = limit(1).ask(client).path("items");
    return items.isEmpty() ? null : item.apply(items.path(0));
  }

  /// Returns the number of matches, or -1 if there are more than the server counts.
  public long count(Client client) {
    var page = new FoundPage(limit(1).ask(client).path("page"));
    return page.hasMoreTotalItems() ? -1 : page.totalItems();
  }

  /// Returns the items of all pages, up to the total that the server reports.
  public <T> List<T> all(Client client, Function<JsonNode, T> item) {
    return items(client, true).map(item).toList();
  }

  public ArrayNode all(Client client) {
    return body.arrayNode().addAll(all(client, item -> item));
  }

  /// Fetches pages as they are needed, until one is empty. Unlike `all`, it misses nothing when the
  /// total shrinks in the meantime, and takes one more request.
  public <T> Stream<T> stream(Client client, Function<JsonNode, T> item) {
    return items(client, false).map(item);
  }

  private Stream<JsonNode> items(Client client, boolean endsAtTotal) {
    ObjectNode request = body.putObject("page").put("limit", PAGE);
    var items =
        new Spliterators.AbstractSpliterator<JsonNode>(Long.MAX_VALUE, Spliterator.ORDERED) {
          private Iterator<JsonNode> rest = Collections.emptyIterator();
          private long fetched;
          private boolean isOver;

          @Override
          public boolean tryAdvance(Consumer<? super JsonNode> action) {
            if (!rest.hasNext() && !isOver) fetch();
            if (!rest.hasNext()) return false;
            action.accept(rest.next());
            return true;
          }

          private void fetch() {
            JsonNode response = ask(client);
            var page = new FoundPage(response.path("page"));
            rest = response.path("items").iterator();
            int size = response.path("items").size();
            fetched += size;
            // The total may be that of a capped search, so a full page is never the last.
            boolean isAtTotal =
                size < PAGE && !page.hasMoreTotalItems() && fetched >= page.totalItems();
            isOver = !rest.hasNext() || !page.hasEndCursor() || (endsAtTotal && isAtTotal);
            request.put("after", page.endCursor());
          }
        };
    return StreamSupport.stream(items, false);
  }
}
