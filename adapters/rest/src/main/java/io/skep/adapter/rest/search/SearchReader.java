package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.limit.Limit;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.CursorText;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Use;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads the body of a search: filter, sort and page, all of which are optional.
public final class SearchReader {
  private SearchReader() {}

  /// The search that a body asks for.
  ///
  /// @param body `null` if there was none
  /// @param whole whether to give long values whole
  /// @throws Problem if it is no search of this entity
  public static Search read(Entity entity, @Nullable JsonNode body, boolean whole) {
    if (body == null || body.isNull() || body.isMissingNode())
      return new Search(entity, Condition.ALWAYS, List.of(), Page.first(Page.DEFAULT_LIMIT), whole);
    checkNames(body, Set.of("filter", "sort", "page"), "");
    Condition filter = new FilterReader(entity).read(body.path("filter"), "filter");
    List<Order> orders = orders(entity.fields(), body.path("sort"));
    return new Search(entity, filter, orders, page(body.path("page"), orders), whole);
  }

  /// The condition that a filter sets.
  ///
  /// @param body with a filter, or `null`
  public static Condition filter(Entity entity, @Nullable JsonNode body) {
    return read(entity, body, false).condition();
  }

  /// The condition of a body whose order and pages are of something else.
  public static Condition filterOnly(Entity entity, @Nullable JsonNode body) {
    if (body == null || body.isNull()) return Condition.ALWAYS;
    checkNames(body, Set.of("filter", "sort", "page"), "");
    return new FilterReader(entity).read(body.path("filter"), "filter");
  }

  public static void checkNames(JsonNode object, Set<String> known, String at) {
    if (!object.isObject()) {
      throw SearchProblems.property(
          at.isEmpty() ? "body" : at.substring(0, at.length() - 1), "an object", object);
    }
    for (var each : object.properties()) {
      if (known.contains(each.getKey())) continue;
      throw SearchProblems.because(
          at + each.getKey(),
          "there is no such property, only "
              + known.stream().sorted().collect(Collectors.joining(", ")));
    }
  }

  // ---- order

  /// Reads the sort orders of a search.
  ///
  /// @param fields among which those with [Use#SORT] can be named
  public static List<Order> orders(List<Field> fields, JsonNode sort) {
    if (sort.isNull() || sort.isMissingNode()) return List.of();
    if (!sort.isArray())
      throw SearchProblems.property("sort", "an array of {\"field\":..,\"order\":..}", sort);
    if (sort.size() > Limit.SORT_FIELDS.max()) {
      throw SearchProblems.because(
          "sort",
          "expected at most %d fields, but there are %d"
              .formatted(Limit.SORT_FIELDS.max(), sort.size()));
    }
    List<Order> orders = new ArrayList<>();
    for (int i = 0; i < sort.size(); i++) orders.add(order(fields, sort.get(i), i));
    return List.copyOf(orders);
  }

  private static Order order(List<Field> fields, JsonNode said, int index) {
    String at = "sort[%d].".formatted(index);
    checkNames(said, Set.of("field", "order"), at);
    List<Field> sortable = fields.stream().filter(field -> field.is(Use.SORT)).toList();
    String expected =
        "one of " + sortable.stream().map(Field::askedAs).collect(Collectors.joining(", "));
    String name = ValueReader.text(said.path("field"), expected, at + "field");
    Field field =
        sortable.stream()
            .filter(each -> each.askedAs().equals(name))
            .findFirst()
            .orElseThrow(() -> SearchProblems.property(at + "field", expected, said.get("field")));
    return new Order(field, isDescending(said.path("order"), at + "order"));
  }

  private static boolean isDescending(JsonNode order, String at) {
    if (order.isNull() || order.isMissingNode()) return false;
    String expected = "ASC or DESC";
    return switch (ValueReader.text(order, expected, at).toUpperCase(Locale.ROOT)) {
      case "ASC" -> false;
      case "DESC" -> true;
      default -> throw SearchProblems.property(at, expected, order);
    };
  }

  // ---- page

  public static Page page(JsonNode page, List<Order> orders) {
    if (page.isNull() || page.isMissingNode()) return Page.first(Page.DEFAULT_LIMIT);
    checkNames(page, Set.of("limit", "from", "after", "before"), "page.");
    int limit = number(page.path("limit"), 1, Page.MAX_LIMIT, Page.DEFAULT_LIMIT, "page.limit");
    int from = number(page.path("from"), 0, Integer.MAX_VALUE, 0, "page.from");
    Cursor after = cursor(page.path("after"), orders, "page.after");
    Cursor before = cursor(page.path("before"), orders, "page.before");
    if (after != null && before != null)
      throw Problem.invalid("Expected one of page.after and page.before, but there are both");
    return new Page(limit, from, after, before);
  }

  private static int number(JsonNode said, int min, int max, int absent, String at) {
    if (said.isNull() || said.isMissingNode()) return absent;
    long number = ValueReader.integer(said, at);
    if (number < min || number > max)
      throw SearchProblems.property(at, "%d to %d".formatted(min, max), said);
    return (int) number;
  }

  private static @Nullable Cursor cursor(JsonNode said, List<Order> orders, String at) {
    if (said.isNull() || said.isMissingNode()) return null;
    String text = ValueReader.text(said, "the endCursor or startCursor of a page", at);
    try {
      return CursorText.read(text, orders);
    } catch (IllegalArgumentException e) {
      throw SearchProblems.because(at, e.getMessage());
    }
  }
}
