package io.skep.adapter.rest.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ComparisonReader;
import io.skep.adapter.rest.search.ItemWriter;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.domain.search.ListSearch;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Defines the JSON form of one kind of directory item, and searches a list of such items.
///
/// The first column identifies an item. It is the last key of every sort order, so that a cursor
/// keeps its place while items are added and removed.
final class DirectoryList<T> implements ListSearch.Columns<T> {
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
    writer().write(ListSearch.rowOf(thing, this), out);
    return out;
  }

  /// Reads a search, whose filter, sort and page are all optional.
  ///
  /// @throws Problem if it is no search of these items
  ListSearch<T> search(Request request) {
    return search(ReadCall.body(request), filter -> request.visible(filter, fields));
  }

  /// @param restriction adds conditions to the filter in the body
  ListSearch<T> search(@Nullable JsonNode body, UnaryOperator<Condition> restriction) {
    JsonNode said = body == null || body.isNull() ? MissingNode.getInstance() : body;
    if (!said.isMissingNode()) SearchReader.checkNames(said, Set.of("filter", "sort", "page"), "");
    Condition filter = restriction.apply(filter(said.path("filter")));
    var orders = new ArrayList<>(SearchReader.orders(fields, said.path("sort")));
    orders.add(new Order(fields.getFirst(), false));
    Page page = SearchReader.page(said.path("page"), orders);
    return new ListSearch<>(fields.getFirst(), filter, orders, page, this);
  }

  /// Runs a search, which may take long.
  ///
  /// @param things in the order of the first column
  Response page(ListSearch<T> search, List<T> things) {
    return Response.json(openPage(search, things).close());
  }

  /// Writes a page, and leaves its object open for further properties.
  JsonWriter openPage(ListSearch<T> search, List<T> things) {
    return PageWriter.openPage(writer(), search.orders(), search.run(things));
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

  @Override
  public @Nullable Object of(T item, int column) {
    return values.get(column).apply(item);
  }

  @Override
  public int count() {
    return values.size();
  }

  @Override
  @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted.
  public void letOthersRun() {
    Thread.yield();
  }

  private List<Field> shown() {
    return fields.stream().filter(field -> field.is(Use.SHOW)).toList();
  }

  private ItemWriter writer() {
    return ItemWriter.of(shown());
  }
}
