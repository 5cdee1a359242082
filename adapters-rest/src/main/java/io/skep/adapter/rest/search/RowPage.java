package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.FieldType;
import io.skep.domain.search.Hit;
import io.skep.domain.search.HitOrder;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Use;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;

/// Rows that were put together here, sorted and cut into pages as the client asks.
record RowPage(List<Order> orders, Hits hits) {

  /// A column of rows that are no entity's.
  static Field column(int index, String name, FieldType type) {
    return new Field(name, name, index, type, List.of(), EnumSet.of(Use.SORT, Use.SHOW));
  }

  /// @param fields of the rows
  /// @param body with sort and page, or `null`
  static RowPage of(List<Field> fields, List<Hit> rows, JsonNode body) {
    boolean isEmpty = body == null || body.isNull();
    List<Order> orders = isEmpty ? List.of() : SearchReader.orders(fields, body.path("sort"));
    Page page =
        isEmpty ? Page.first(Page.DEFAULT_LIMIT) : SearchReader.page(body.path("page"), orders);
    var order = new HitOrder(orders);
    Comparator<Hit> byPlace = Comparator.comparing(hit -> Cursor.of(hit, orders), order);
    List<Hit> within =
        rows.stream()
            .filter(hit -> isWithin(page, Cursor.of(hit, orders), order))
            .sorted(byPlace)
            .toList();
    int from = page.after() != null ? 0 : Math.min(page.from(), within.size());
    if (page.before() != null) from = Math.max(0, within.size() - page.limit());
    int to = (int) Math.min(within.size(), (long) from + page.limit());
    return new RowPage(orders, new Hits(within.subList(from, to), rows.size(), false));
  }

  private static boolean isWithin(Page page, Cursor place, HitOrder order) {
    return (page.after() == null || order.compare(place, page.after()) > 0)
        && (page.before() == null || order.compare(place, page.before()) < 0);
  }

  byte[] write(Entity entity) {
    return PageWriter.page(ItemWriter.of(entity, false), orders, hits);
  }

  byte[] write(List<Field> columns) {
    return PageWriter.page(ItemWriter.of(columns), orders, hits);
  }
}
