package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.api.camunda7.Like;
import io.skep.domain.engine.Tenants;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Limit;
import io.skep.domain.search.NumberTexts;
import io.skep.domain.search.Order;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Reads the filters and the order of a query. Each method reads one kind of parameter, and adds
/// its condition if the parameter is set. A malformed value causes a [Problem] with the status 400.
final class Filters {
  private static final int MAX_VARIABLES = 100;
  private static final Set<String> PAGING = Set.of("firstResult", "maxResults");

  private final JsonBody query;
  private final List<Condition> all = new ArrayList<>();
  private final List<Order> orders = new ArrayList<>();

  /// The values in comma-separated lists, which [JsonBody] does not count.
  private long listedValues;

  Filters(JsonBody query) {
    this.query = query;
  }

  /// Reads the body of a `POST`, or else the parameters.
  static Filters of(Request request) {
    if (request.method().equals("POST")) return new Filters(request.body());
    var object = new JsonWriter().open();
    request
        .query()
        .forEach(
            (name, value) -> {
              if (!PAGING.contains(name)) object.text(name, value);
            });
    return new Filters(JsonBody.parse(object.close().bytes()));
  }

  Condition condition() {
    return new Condition.All(List.copyOf(all));
  }

  List<Order> orders() {
    return List.copyOf(orders);
  }

  /// The number of conditions so far.
  int size() {
    return all.size();
  }

  @Nullable String value(String name) {
    return query.text(name);
  }

  /// Returns the value of one parameter, or else the values of a list.
  List<String> values(String name, String listName) {
    String one = query.text(name);
    return one == null ? list(listName) : List.of(one);
  }

  void add(Condition condition) {
    all.add(condition);
  }

  /// Reads the order. Call it last, because it refuses the parameters that have not been read.
  Filters sortedBy(Map<String, Field> sortable) {
    if (query.has("sortBy") || query.has("sortOrder")) readOrder(query, sortable);
    for (JsonBody each : query.children("sorting")) readOrder(each, sortable);
    refuseOthers();
    return this;
  }

  void refuseOthers() {
    Dtos.refuseUnread(query);
  }

  private void readOrder(JsonBody order, Map<String, Field> sortable) {
    Field field = sortable.get(order.text("sortBy", ""));
    if (field == null)
      throw order.unreadable(
          "sortBy", "one of " + String.join(", ", new TreeSet<>(sortable.keySet())));
    String direction = order.text("sortOrder", "");
    if (!direction.matches("asc|desc")) throw order.unreadable("sortOrder", "asc or desc");
    if (orders.stream().noneMatch(each -> each.field().equals(field)))
      orders.add(new Order(field, direction.equals("desc")));
  }

  void text(String name, Field field) {
    String text = query.text(name);
    if (text != null) all.add(Condition.compare(field, Operator.EQUAL, text));
  }

  void anyOf(String name, Field field) {
    compareAll(name, field, Operator.IN);
  }

  /// @param operator one that takes a list
  void compareAll(String name, Field field, Operator operator) {
    List<String> texts = list(name);
    if (!texts.isEmpty()) all.add(Condition.compare(field, operator, texts.toArray()));
  }

  /// Reads `name` and `nameIn`.
  void texts(String name, Field field) {
    text(name, field);
    anyOf(name + "In", field);
  }

  /// An ID that is not Skep's matches nothing.
  void key(String name, Field field) {
    String id = query.text(name);
    if (id != null) all.add(Condition.compare(field, Operator.EQUAL, Dtos.keyOf(id)));
  }

  void anyKey(String name, Field field) {
    List<Long> keys = list(name).stream().map(Dtos::keyOf).toList();
    if (!keys.isEmpty()) all.add(Condition.compare(field, Operator.IN, keys.toArray()));
  }

  /// Reads `name` and `nameIn`.
  void keys(String name, Field field) {
    key(name, field);
    anyKey(name + "In", field);
  }

  /// Reads `tenantIdIn` and `withoutTenantId`.
  void tenants(TypedField<String> field) {
    var tenants = new ArrayList<>(list("tenantIdIn"));
    if (flag("withoutTenantId")) tenants.add(Tenants.DEFAULT);
    if (!tenants.isEmpty()) all.add(field.in(tenants));
  }

  /// Reads a pattern with SQL's wildcards.
  void like(String name, Field field) {
    String like = query.text(name);
    if (like != null) all.add(Condition.compare(field, Operator.LIKE, Like.wildcards(like)));
  }

  void number(String name, Field field, Operator operator) {
    if (query.has(name)) all.add(Condition.compare(field, operator, query.key(name, 0)));
  }

  void date(String name, Field field, Operator operator) {
    String text = query.text(name);
    if (text == null) return;
    OffsetDateTime time = EngineDates.parse(text);
    if (time == null) throw query.unreadable(name, EngineDates.EXAMPLE);
    all.add(Condition.compare(field, operator, time.toInstant().toEpochMilli()));
  }

  /// A list of comparisons in a body, or `name_eq_value,...` with string values in a parameter.
  void variables(String name, Field scope) {
    var conditions = new ArrayList<Condition>();
    if (isText(name)) {
      for (String each : list(name)) {
        String[] parts = each.split("_eq_", 2);
        if (parts.length < 2) throw query.unreadable(name, "NAME_eq_VALUE; only eq is supported");
        conditions.add(variable(parts[0], Json.quote(parts[1]), scope));
      }
    } else {
      for (JsonBody each : query.children(name)) {
        if (!each.text("operator", "").equals("eq"))
          throw each.unreadable("operator", "eq; other operators are not supported");
        byte[] value = each.value("value");
        conditions.add(
            variable(each.neededText("name"), value == null ? Json.nullValue() : value, scope));
      }
    }
    all.addAll(checked(conditions));
  }

  /// An object of names and plain values, of which one must match.
  void anyVariable(String name, Field scope) {
    JsonObject values = query.object(name);
    var conditions = new ArrayList<Condition>();
    for (int i = 0; i < values.size(); i++)
      conditions.add(variable(values.name(i), values.value(i), scope));
    if (!conditions.isEmpty()) all.add(new Condition.Any(checked(conditions)));
  }

  private static List<Condition> checked(List<Condition> comparisons) {
    if (comparisons.size() <= MAX_VARIABLES) return comparisons;
    throw Problem.invalid(
        "Expected to compare at most %d variables, but there are more".formatted(MAX_VARIABLES));
  }

  private static Condition variable(String name, byte[] json, Field scope) {
    return new Condition.Related(
        Entity.VARIABLE,
        VariableFields.SCOPE_KEY,
        scope,
        Condition.all(
            VariableFields.NAME.equalTo(name),
            VariableFields.VALUE.in(NumberTexts.of(new String(json, UTF_8)))));
  }

  /// Adds a condition if a flag is true.
  void flag(String name, Condition condition) {
    if (flag(name)) all.add(condition);
  }

  boolean flag(String name) {
    if (!isText(name)) return query.bool(name, false);
    String text = query.text(name, "");
    if (!text.matches("true|false")) throw query.unreadable(name, "true or false");
    return text.equals("true");
  }

  List<String> list(String name) {
    if (!isText(name)) return query.texts(name);
    String text = query.text(name, "");
    listedValues += 1 + text.chars().filter(c -> c == ',').count();
    Limit.FILTER_VALUES.check(listedValues);
    return List.of(text.split(",", -1));
  }

  private boolean isText(String name) {
    byte[] value = query.value(name);
    return value != null && value[0] == '"';
  }
}
