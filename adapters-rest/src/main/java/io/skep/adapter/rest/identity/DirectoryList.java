package io.skep.adapter.rest.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.adapter.rest.search.ComparisonReader;
import io.skep.adapter.rest.search.ItemWriter;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The form of one kind of item of the directory, and searches over a list of them.
///
/// The first column tells items apart. It ends every order, so that a cursor keeps its place while
/// items come and go.
final class DirectoryList<T> {
  private final List<Field> fields = new ArrayList<>();
  private final List<Function<T, @Nullable Object>> values = new ArrayList<>();

  /// Columns that filters also name in the plural, with a list of values.
  private final Map<String, Field> plurals = new HashMap<>();

  /// @param value gives what the [FieldType] says
  DirectoryList<T> add(String name, FieldType type, Function<T, @Nullable Object> value) {
    return add(
        name,
        type,
        type == FieldType.TEXTS ? EnumSet.of(Use.SHOW) : EnumSet.of(Use.SHOW, Use.SORT),
        value);
  }

  private DirectoryList<T> add(
      String name, FieldType type, Set<Use> uses, Function<T, @Nullable Object> value) {
    fields.add(new Field(name, name, fields.size(), type, List.of(), uses));
    values.add(value);
    return this;
  }

  /// An empty text is shown as `null`.
  DirectoryList<T> text(String name, Function<T, String> value) {
    return add(name, FieldType.TEXT, value.andThen(text -> text.isEmpty() ? null : text));
  }

  /// A key that items do not show.
  DirectoryList<T> sortableBy(String name, Function<T, @Nullable Object> key) {
    return add(name, FieldType.KEY, EnumSet.of(Use.SORT), key);
  }

  /// Filters may name the last column in the plural.
  DirectoryList<T> orPlural() {
    plurals.put(fields.getLast().name() + "s", fields.getLast());
    return this;
  }

  Response item(int status, T thing) {
    return Response.json(status, json(thing));
  }

  JsonWriter json(T thing) {
    var out = new JsonWriter();
    writer().write(row(thing), out);
    return out;
  }

  /// Reads a search.
  ///
  /// @param body with filter, sort and page, or `null`
  /// @return what answers it from all things that there are
  /// @throws Problem if it is no search of these items
  Function<List<T>, Response> search(@Nullable JsonNode body) {
    JsonNode said = body == null || body.isNull() ? MissingNode.getInstance() : body;
    if (!said.isMissingNode()) SearchReader.checkNames(said, Set.of("filter", "sort", "page"), "");
    Condition filter = filter(said.path("filter"));
    var orders = new ArrayList<>(SearchReader.orders(fields, said.path("sort")));
    orders.add(new Order(fields.getFirst(), false));
    Page page = SearchReader.page(said.path("page"), orders);
    return things -> {
      var check = new ConditionCheck(_ -> List.of());
      List<Hit> found =
          things.stream().map(this::row).filter(row -> check.holds(filter, row)).toList();
      return Response.json(PageWriter.page(writer(), orders, Hits.pageOf(found, orders, page)));
    };
  }

  private Condition filter(JsonNode filter) {
    if (filter.isMissingNode() || filter.isNull()) return Condition.ALWAYS;
    var byName = new HashMap<>(plurals);
    for (Field field : shown()) byName.put(field.name(), field);
    SearchReader.checkNames(filter, byName.keySet(), "filter.");
    var conditions = new ArrayList<Condition>();
    byName.forEach(
        (name, field) -> {
          JsonNode said = filter.get(name);
          if (said == null) return;
          boolean isList = said.isArray() && plurals.containsKey(name);
          JsonNode comparison =
              isList ? JsonNodeFactory.instance.objectNode().set("$in", said) : said;
          conditions.add(new ComparisonReader(field, false).read(comparison, "filter." + name));
        });
    return new Condition.All(conditions);
  }

  private Hit row(T thing) {
    var row = new ArrayList<@Nullable Object>(values.size());
    for (Function<T, @Nullable Object> value : values) row.add(value.apply(thing));
    return new Hit(0, row);
  }

  private List<Field> shown() {
    return fields.stream().filter(field -> field.is(Use.SHOW)).toList();
  }

  private ItemWriter writer() {
    return ItemWriter.of(shown());
  }
}
