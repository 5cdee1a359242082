package io.skep.gateway.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.notification.NotificationEvent;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// The events of one type in one period, as the notifying process receives them.
///
/// @param count of all events, also if not all are listed
/// @param items describe the first events
record Notification(long count, List<JsonObject> items) {
  /// How many events a notification lists at most.
  static final int MAX_ITEMS = 1_000;

  /// The variables of the instance. They have the one name `notification`.
  ///
  /// @param maxBytes how large the listed events may be together
  JsonObject variables(NotificationEvent event, String tenantId, int maxBytes) {
    var listed = new StringJoiner(",", "[", "]");
    int bytes = 0;
    for (JsonObject item : items.subList(0, Math.min(items.size(), MAX_ITEMS))) {
      if (bytes + item.textLength() > maxBytes) continue;
      bytes += item.textLength();
      listed.add(item.toString());
    }
    JsonObject notification =
        new JsonObject.Builder()
            .append("event", text(event.name()))
            .append("tenantId", text(tenantId))
            .append("count", number(count))
            .append("items", listed.toString().getBytes(UTF_8))
            .build();
    return new JsonObject.Builder().append("notification", notification.text()).build();
  }

  /// Begins an item with fields of a hit, under the names that the REST API uses.
  static JsonObject.Builder item(Hit hit, List<Field> fields) {
    var item = new JsonObject.Builder();
    for (Field field : fields) item.append(field.name(), valueOf(field, hit.value(field)));
    return item;
  }

  private static byte[] valueOf(Field field, @Nullable Object value) {
    return switch (field.type()) {
      case INTEGER -> number((Long) value);
      case DATE -> date((Long) value);
      case TEXTS ->
          JsonArray.ofTexts(
              value instanceof List<?> texts
                  ? texts.stream().map(Object::toString).toList()
                  : List.of());
      case KEY, TEXT, CHOICE -> text(value == null ? null : value.toString());
      case BOOLEAN, JSON -> value == null ? Json.nullValue() : value.toString().getBytes(UTF_8);
    };
  }

  static byte[] text(@Nullable String text) {
    return text == null ? Json.nullValue() : Json.quote(text);
  }

  static byte[] number(@Nullable Long number) {
    return number == null ? Json.nullValue() : number.toString().getBytes(UTF_8);
  }

  static byte[] date(@Nullable Long ms) {
    return text(ms == null ? null : Instant.ofEpochMilli(ms).toString());
  }
}
