package io.skep.domain.engine.operation.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds a JSON object of an export. Empty values are omitted unless a method says otherwise.
final class Members {
  private final JsonObject.Builder object = new JsonObject.Builder();

  Members text(String name, @Nullable String text) {
    return text == null || text.isEmpty() ? this : exactly(name, text);
  }

  /// Writes the text even if it is empty.
  Members exactly(String name, String text) {
    return json(name, Json.quote(text));
  }

  Members id(long key) {
    return text("id", Long.toString(key));
  }

  Members texts(String name, List<String> texts) {
    return texts.isEmpty() ? this : json(name, JsonArray.ofTexts(texts));
  }

  /// Writes the number even if it is 0.
  Members number(String name, long number) {
    return json(name, Long.toString(number).getBytes(UTF_8));
  }

  Members flag(String name, boolean isSet) {
    return isSet ? json(name, "true".getBytes(UTF_8)) : this;
  }

  /// Writes the time even if it is 0.
  Members time(String name, long ms) {
    boolean isDate = ms >= 0 && ms <= Given.LAST_TIME_MS;
    return isDate ? text(name, Instant.ofEpochMilli(ms).toString()) : number(name, ms);
  }

  Members object(String name, @Nullable JsonObject value) {
    return value == null || value.isEmpty() ? this : json(name, value.text());
  }

  Members members(String name, @Nullable Members value) {
    return value == null ? this : json(name, value.build().text());
  }

  Members list(String name, List<JsonObject> items) {
    if (items.isEmpty()) return this;
    byte[] array = new byte[1 + items.stream().mapToInt(item -> item.text().length + 1).sum()];
    int at = 0;
    for (JsonObject item : items) {
      array[at] = (byte) (at == 0 ? '[' : ',');
      System.arraycopy(item.text(), 0, array, at + 1, item.text().length);
      at += item.text().length + 1;
    }
    array[at] = ']';
    return json(name, array);
  }

  /// @param value canonical text, or `null` to leave it out
  Members json(String name, byte @Nullable [] value) {
    if (value != null) object.append(name, value);
    return this;
  }

  JsonObject build() {
    return object.build();
  }
}
