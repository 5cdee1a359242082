package io.skep.adapter.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Limit;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads what the searches of Operate and Tasklist have in common: orders, sizes and cursors.
final class SearchParts {
  private SearchParts() {}

  /// @param fields gives the field of a name, `null` if there is none to sort by
  /// @param names of these fields, for the message
  static List<Order> orders(JsonBody body, Function<String, @Nullable Field> fields, String names) {
    List<JsonBody> sort = body.children("sort");
    Limit.SORT_FIELDS.check(sort.size());
    var orders = new ArrayList<Order>();
    for (JsonBody each : sort) {
      Field field = fields.apply(each.neededText("field"));
      if (field == null) throw each.unreadable("field", "one of " + names);
      String order = each.text("order", "ASC").toUpperCase(Locale.ROOT);
      if (!order.equals("ASC") && !order.equals("DESC"))
        throw each.unreadable("order", "ASC or DESC");
      orders.add(new Order(field, order.equals("DESC")));
    }
    return List.copyOf(orders);
  }

  static int size(JsonBody body, String name, int usual) {
    int size = body.smallNumber(name, usual);
    if (size < 1 || size > Page.MAX_LIMIT) throw body.unreadable(name, "1 to " + Page.MAX_LIMIT);
    return size;
  }

  /// The values of the orders and then the id, as `sortValues` had them; `null` if there are none.
  static @Nullable Cursor cursor(JsonBody body, String name, List<Order> orders) {
    var items = new ArrayList<>(body.items(name));
    if (items.isEmpty()) return null;
    // A key alone says all where the order is by that key.
    if (items.size() == 1 && orders.size() == 1 && isKeyOfItem(orders.getFirst().field()))
      items.add(items.getFirst());
    Problem wrong = body.unreadable(name, "the sortValues returned by a search with the same sort");
    if (items.size() != orders.size() + 1) throw wrong;
    try {
      var values = new ArrayList<@Nullable Object>();
      for (int i = 0; i < orders.size(); i++)
        values.add(value(orders.get(i).field(), items.get(i)));
      return new Cursor(
          Collections.unmodifiableList(values), Long.parseLong(text(items.getLast())));
    } catch (IllegalArgumentException _) {
      throw wrong;
    }
  }

  private static boolean isKeyOfItem(Field field) {
    return field.type() == FieldType.KEY
        && Stream.of(Entity.values()).anyMatch(entity -> entity.key().equals(field));
  }

  private static @Nullable Object value(Field field, byte[] json) {
    if (json[0] == 'n') return null;
    String text = text(json);
    if (field.type() == FieldType.TEXT) return text;
    // Tasklist's clients take only texts.
    if (text.equals("null")) return null;
    return switch (field.type()) {
      case KEY, INTEGER, DATE -> Long.valueOf(text);
      case BOOLEAN -> Boolean.valueOf(among(List.of("true", "false"), text));
      default -> among(field.choices(), text);
    };
  }

  private static String among(List<String> choices, String text) {
    if (choices.contains(text)) return text;
    throw new IllegalArgumentException("Expected one of " + choices);
  }

  /// The JavaScript SDK sends a number back as the object that it has made of it.
  private static String text(byte[] json) {
    if (json[0] == '"') return Json.unquote(json);
    if (json[0] != '{') return new String(json, UTF_8);
    JsonObject number = JsonObject.parse(json);
    int at = number.indexOf("value");
    if (at >= 0 && number.indexOf("isLosslessNumber") >= 0 && number.value(at)[0] == '"')
      return Json.unquote(number.value(at));
    throw new IllegalArgumentException("Expected a number, but it is an object");
  }
}
