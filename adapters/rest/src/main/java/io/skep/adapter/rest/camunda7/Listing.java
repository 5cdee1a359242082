package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.query.Queries;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Lists and counts the items of one entity.
///
/// @param groupedBy a field with few values, because a count needs groups
record Listing(Queries queries, Entity entity, Field groupedBy) {

  /// The page that the parameters `firstResult` and `maxResults` select.
  ///
  /// @throws Problem 400 if the result would be incomplete
  List<Hit> page(Request request, Filters query) {
    int first = paging(request, "firstResult", 0);
    int max = paging(request, "maxResults", Integer.MAX_VALUE);
    List<Hit> items = find(request, query.condition(), query.orders(), first, max);
    if (max > Page.MAX_LIMIT && items.size() == Page.MAX_LIMIT)
      throw Problem.invalid(
          "Expected fewer than %d results, but there are more. Narrow the query, or set maxResults"
              .formatted(Page.MAX_LIMIT));
    return items;
  }

  /// All items, for a result that is put together in memory.
  ///
  /// @throws Problem 400 if there are too many
  List<Hit> all(Request request, Condition condition) {
    List<Hit> items = find(request, condition, List.of(), 0, Page.MAX_LIMIT);
    if (items.size() < Page.MAX_LIMIT) return items;
    throw Problem.invalid(
        "Expected to read fewer than %d %s for this query, but there are more. Narrow the query"
            .formatted(Page.MAX_LIMIT, entity.path()));
  }

  /// The part of a complete result that `firstResult` and `maxResults` select.
  static <T> List<T> pageOf(Request request, List<T> all) {
    return all.stream()
        .skip(paging(request, "firstResult", 0))
        .limit(paging(request, "maxResults", Integer.MAX_VALUE))
        .toList();
  }

  private List<Hit> find(
      Request request, Condition condition, List<Order> orders, int first, int max) {
    int limit = Math.min(max, Page.MAX_LIMIT);
    var items = new ArrayList<Hit>();
    if (limit == 0) return items;
    Hits hits;
    do {
      var page = new Page(limit - items.size(), first + items.size(), null, null);
      var search = new Search(entity, condition, orders, page, false);
      hits = ReadCall.await(queries.search(request.tenants(), search));
      items.addAll(hits.hits());
    } while (hits.isCut() && !hits.hits().isEmpty());
    return items;
  }

  /// @param json writes one item
  Response list(Request request, Filters query, Function<Hit, byte[]> json) {
    var out = new JsonWriter().openArray();
    for (Hit each : page(request, query)) out.jsonItem(json.apply(each));
    return Response.json(out.closeArray());
  }

  long total(Request request, Filters query) {
    var tally = new Tally(entity, query.condition(), List.of(groupedBy), null);
    return ReadCall.await(queries.count(request.tenants(), tally)).stream()
        .mapToLong(Tally.Group::count)
        .sum();
  }

  static Response count(long count) {
    return Response.json(new JsonWriter().open().number("count", count).close());
  }

  private static int paging(Request request, String name, int otherwise) {
    String text = request.query(name);
    if (text == null) return otherwise;
    int max = name.equals("firstResult") ? Page.MAX_LIMIT : Integer.MAX_VALUE;
    if (text.matches("[0-9]{1,10}") && Long.parseLong(text) <= max) return Integer.parseInt(text);
    throw Problem.invalid(
        "Expected %s to be a number from 0 to %d, but it is '%s'".formatted(name, max, text));
  }
}
