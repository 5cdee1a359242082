package io.skep.adapter.rest.search;

import io.skep.domain.search.Cursor;
import io.skep.domain.search.CursorText;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import java.util.List;

/// Writes a page of search results as JSON.
public final class PageWriter {
  private PageWriter() {}

  /// Returns a page with its items, the total number of hits, and the cursors for paging. Strict
  /// clients reject additional properties in a page, so a header indicates whether the page was cut
  /// short because of its size.
  public static Response response(Search search, Hits hits) {
    return response(ItemWriter.of(search.entity(), false), search, hits);
  }

  public static Response response(ItemWriter items, Search search, Hits hits) {
    Response page = Response.json(page(items, search.orders(), hits));
    return hits.isCut() ? page.with("skep-page-cut", "true") : page;
  }

  public static byte[] page(ItemWriter items, List<Order> orders, Hits hits) {
    return openPage(items, orders, hits).close().bytes();
  }

  /// Writes a page, and leaves its object open for further properties.
  public static JsonWriter openPage(ItemWriter items, List<Order> orders, Hits hits) {
    var out = new JsonWriter().open().openArray("items");
    for (Hit hit : hits.hits()) items.write(hit, out);
    out.closeArray().open("page");
    out.number("totalItems", hits.total()).bool("hasMoreTotalItems", hits.isTotalOpen());
    boolean isEmpty = hits.hits().isEmpty();
    out.text("startCursor", isEmpty ? null : cursor(hits.hits().getFirst(), orders));
    out.text("endCursor", isEmpty ? null : cursor(hits.hits().getLast(), orders));
    return out.close();
  }

  private static String cursor(Hit hit, List<Order> orders) {
    return CursorText.write(Cursor.of(hit, orders));
  }

  /// All items, without pages.
  public static byte[] items(Entity entity, List<Hit> hits) {
    var out = new JsonWriter().open().openArray("items");
    ItemWriter items = ItemWriter.of(entity, false);
    for (Hit hit : hits) items.write(hit, out);
    return out.closeArray().close().bytes();
  }

  /// One item with all its fields.
  public static byte[] item(Entity entity, Hit hit) {
    return item(ItemWriter.of(entity, true), hit);
  }

  public static byte[] item(ItemWriter items, Hit hit) {
    var out = new JsonWriter();
    items.write(hit, out);
    return out.bytes();
  }
}
