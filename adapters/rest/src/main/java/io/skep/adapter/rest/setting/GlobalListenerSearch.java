package io.skep.adapter.rest.setting;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.domain.json.Json;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.field.Operator;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Finds global listeners. There are few, so they are looked at one by one.
///
/// @param order `null` for that in which they are asked
record GlobalListenerSearch(
    Predicate<GlobalListener> filter,
    @Nullable Comparator<GlobalListener> order,
    int from,
    int limit) {
  private static final int LIMIT = 100;

  /// What can be asked for, as texts: of a list each item.
  private static final Map<String, Function<GlobalListener, List<String>>> FIELDS =
      new LinkedHashMap<>();

  static {
    FIELDS.put("id", listener -> List.of(listener.id()));
    FIELDS.put("type", listener -> List.of(listener.type()));
    FIELDS.put("source", listener -> List.of(listener.source().name()));
    FIELDS.put("eventTypes", listener -> listener.steps().stream().map(TaskStep::text).toList());
    FIELDS.put("afterNonGlobal", listener -> List.of(String.valueOf(listener.afterOthers())));
    FIELDS.put("retries", listener -> List.of(String.valueOf(listener.retries())));
    FIELDS.put("priority", listener -> List.of(String.valueOf(listener.priority())));
  }

  /// The fields that also take `$gt`, `$gte`, `$lt` and `$lte`.
  private static final Map<String, ToIntFunction<GlobalListener>> NUMBERS =
      Map.of("retries", GlobalListener::retries, "priority", GlobalListener::priority);

  private static final Map<String, IntPredicate> ORDER_OPERATORS =
      Map.of(
          "$gt",
          sign -> sign > 0,
          "$gte",
          sign -> sign >= 0,
          "$lt",
          sign -> sign < 0,
          "$lte",
          sign -> sign <= 0);

  static GlobalListenerSearch read(JsonBody body) {
    JsonBody filter = body.child("filter");
    Predicate<GlobalListener> all = _ -> true;
    for (var field : FIELDS.entrySet())
      all = all.and(condition(field.getKey(), field.getValue(), filter));
    JsonBody page = body.child("page");
    int from = page.smallNumber("from", 0);
    int limit = page.smallNumber("limit", LIMIT);
    if (from < 0) throw page.unreadable("from", "0 or more");
    if (limit < 1) throw page.unreadable("limit", "1 or more");
    return new GlobalListenerSearch(all, order(body), from, limit);
  }

  private static Predicate<GlobalListener> condition(
      String field, Function<GlobalListener, List<String>> values, JsonBody filter) {
    byte[] said = filter.value(field);
    if (said == null) return _ -> true;
    if (said[0] == '{') {
      JsonBody operators = filter.child(field);
      Predicate<GlobalListener> all = _ -> true;
      for (String operator : operators.names())
        all = all.and(compare(field, operator, operators, values));
      return all;
    }
    List<String> wanted = said[0] == '[' ? texts(field, filter) : List.of(text(said));
    return listener ->
        wanted.stream().allMatch(one -> holds(values, Operator.EQUAL, List.of(one)).test(listener));
  }

  private static Predicate<GlobalListener> compare(
      String field,
      String operator,
      JsonBody operators,
      Function<GlobalListener, List<String>> values) {
    byte[] said = operators.value(operator);
    if (said == null) return _ -> true;
    ToIntFunction<GlobalListener> number = NUMBERS.get(field);
    IntPredicate order = ORDER_OPERATORS.get(operator);
    if (number != null && order != null) {
      long bound = operators.number(operator, 0);
      return listener -> order.test(Long.compare(number.applyAsInt(listener), bound));
    }
    String one = text(said);
    return switch (operator) {
      case "$eq" -> holds(values, Operator.EQUAL, List.of(one));
      case "$neq" -> holds(values, Operator.NOT_EQUAL, List.of(one));
      case "$exists" -> holds(values, Operator.EXISTS, List.of(one.equals("true")));
      case "$in", "$notIn" -> {
        List<Object> any = List.copyOf(texts(operator, operators));
        // Clients send an empty array for what was not set.
        if (any.isEmpty()) yield _ -> true;
        yield holds(values, operator.equals("$in") ? Operator.IN : Operator.NOT_IN, any);
      }
      case "$like" -> holds(values, Operator.LIKE, List.of(one));
      default ->
          throw operators.unreadable(
              operator,
              "$eq, $neq, $exists, $in, $notIn or $like, or for a number $gt, $gte, $lt or $lte");
    };
  }

  private static Predicate<GlobalListener> holds(
      Function<GlobalListener, List<String>> values, Operator operator, List<Object> with) {
    return listener -> ConditionCheck.compare(values.apply(listener), operator, with);
  }

  private static List<String> texts(String name, JsonBody body) {
    return body.items(name).stream().map(GlobalListenerSearch::text).toList();
  }

  /// Of a text what it says, of anything else how it is written.
  private static String text(byte[] json) {
    return json[0] == '"' ? Json.unquote(json) : new String(json, StandardCharsets.UTF_8);
  }

  private static @Nullable Comparator<GlobalListener> order(JsonBody body) {
    Comparator<GlobalListener> order = null;
    for (JsonBody each : body.children("sort")) {
      String field = each.neededText("field");
      var values = FIELDS.get(field);
      if (values == null || field.equals("eventTypes"))
        throw each.unreadable(
            "field", "one of id, type, source, afterNonGlobal, retries and priority");
      Comparator<GlobalListener> by =
          switch (field) {
            case "priority" -> Comparator.comparingInt(GlobalListener::priority);
            case "retries" -> Comparator.comparingInt(GlobalListener::retries);
            default -> Comparator.comparing(listener -> values.apply(listener).getFirst());
          };
      if (each.text("order", "ASC").equalsIgnoreCase("DESC")) by = by.reversed();
      order = order == null ? by : order.thenComparing(by);
    }
    return order;
  }

  Response page(List<GlobalListener> listeners) {
    var found = listeners.stream().filter(filter);
    List<GlobalListener> all = (order == null ? found : found.sorted(order)).toList();
    var out = new JsonWriter().open().openArray("items");
    all.stream().skip(from).limit(limit).forEach(each -> GlobalListenerRoutes.write(each, out));
    out.closeArray().open("page").number("totalItems", all.size()).bool("hasMoreTotalItems", false);
    return Response.json(out.nothing("startCursor").nothing("endCursor").close().close());
  }
}
