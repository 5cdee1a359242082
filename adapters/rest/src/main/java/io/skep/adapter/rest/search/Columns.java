package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import io.skep.http.Response;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Describes results that belong to no entity, such as counts, as rows that clients can sort and
/// page through.
public final class Columns<T> {
  private final List<Field> fields = new ArrayList<>();
  private final List<Function<T, Object>> values = new ArrayList<>();

  /// A column of rows that are no entity's.
  static Field column(int index, String name, FieldType type) {
    return new Field(name, name, index, type, List.of(), EnumSet.of(Use.SORT, Use.SHOW));
  }

  /// One page of rows, sorted and cut as the client asks.
  ///
  /// @param body with sort and page, or `null`
  static Response page(List<Field> fields, List<Hit> rows, @Nullable JsonNode body) {
    JsonNode said = body == null ? MissingNode.getInstance() : body;
    List<Order> orders = SearchReader.orders(fields, said.path("sort"));
    Hits hits = Hits.pageOf(rows, orders, SearchReader.page(said.path("page"), orders));
    return Response.json(PageWriter.page(ItemWriter.of(fields), orders, hits));
  }

  /// One page of things. Without a sort they stay in their order.
  ///
  /// @param body with sort and page, or `null`
  public Response page(List<T> things, @Nullable JsonNode body) {
    var rows = new ArrayList<Hit>();
    for (T thing : things)
      rows.add(new Hit(rows.size(), values.stream().map(value -> value.apply(thing)).toList()));
    return page(fields, rows, body);
  }

  /// Adds a column.
  ///
  /// @param value gives what the [FieldType] says
  public Columns<T> add(String name, FieldType type, Function<T, Object> value) {
    fields.add(column(fields.size(), name, type));
    values.add(value);
    return this;
  }
}
