package io.skep.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes JSON in the conventions of the API: keys are texts, what has no value is `null` and not
/// left out, times are in UTC with milliseconds.
///
///     new JsonWriter().open().key("jobKey", 7).openArray("tags").item("a").closeArray().close()
public final class JsonWriter {
  private static final byte[] NULL = {'n', 'u', 'l', 'l'};
  private static final byte[] TRUE = {'t', 'r', 'u', 'e'};
  private static final byte[] FALSE = {'f', 'a', 'l', 's', 'e'};

  private byte[] text = new byte[256];
  private int length;

  /// Writes maps, lists, strings, numbers and booleans.
  ///
  /// @throws IllegalArgumentException if a value is of another kind
  public static JsonWriter of(@Nullable Object value) {
    return new JsonWriter().value(value);
  }

  private JsonWriter value(@Nullable Object value) {
    return switch (value) {
      case null -> write(NULL);
      case String string -> quoted(string);
      case Number _, Boolean _ -> ascii(value.toString());
      case Map<?, ?> map -> {
        write('{');
        map.forEach(
            (name, member) -> {
              separate();
              quoted(name.toString()).write(':').value(member);
            });
        yield close();
      }
      case Iterable<?> items -> {
        write('[');
        for (Object item : items) {
          separate();
          value(item);
        }
        yield closeArray();
      }
      default -> throw new IllegalArgumentException("Expected a JSON value, but it is " + value);
    };
  }

  /// Opens an object: the whole, or an item of an array.
  public JsonWriter open() {
    separate();
    return write('{');
  }

  /// Opens an object that is a member.
  public JsonWriter open(String name) {
    return name(name).write('{');
  }

  public JsonWriter close() {
    return write('}');
  }

  /// Opens an array that is the whole.
  public JsonWriter openArray() {
    separate();
    return write('[');
  }

  public JsonWriter openArray(String name) {
    return name(name).write('[');
  }

  public JsonWriter closeArray() {
    return write(']');
  }

  /// A text.
  ///
  /// @param value may be `null`
  public JsonWriter text(String name, @Nullable String value) {
    name(name);
    return value == null ? write(NULL) : quoted(value);
  }

  /// A text that is kept empty where there is none.
  public JsonWriter textOrNull(String name, @Nullable String value) {
    return text(name, value == null || value.isEmpty() ? null : value);
  }

  /// A key, which clients get as a text: numbers of JavaScript are too short for it.
  public JsonWriter key(String name, long value) {
    return name(name).write('"').ascii(Long.toString(value)).write('"');
  }

  /// A key that is 0 or less where there is none.
  public JsonWriter keyOrNull(String name, long value) {
    return value > 0 ? key(name, value) : name(name).write(NULL);
  }

  public JsonWriter number(String name, long value) {
    return name(name).ascii(Long.toString(value));
  }

  public JsonWriter bool(String name, boolean value) {
    return name(name).write(value ? TRUE : FALSE);
  }

  /// A point in time.
  ///
  /// @param epochMs milliseconds since 1970 in UTC
  public JsonWriter time(String name, long epochMs) {
    return name(name).write('"').ascii(IsoTime.of(epochMs)).write('"');
  }

  public JsonWriter nothing(String name) {
    return name(name).write(NULL);
  }

  /// Any value.
  ///
  /// @param value JSON text as it is
  public JsonWriter json(String name, byte[] value) {
    return name(name).write(value);
  }

  public JsonWriter json(String name, JsonObject value) {
    return json(name, value.text());
  }

  public JsonWriter texts(String name, Collection<String> values) {
    openArray(name);
    values.forEach(this::item);
    return closeArray();
  }

  /// An item of an array.
  public JsonWriter item(String value) {
    separate();
    return quoted(value);
  }

  /// An item of an array.
  ///
  /// @param value JSON text as it is
  public JsonWriter jsonItem(byte[] value) {
    separate();
    return write(value);
  }

  /// What is written so far.
  public byte[] bytes() {
    return Arrays.copyOf(text, length);
  }

  /// How many bytes are written so far.
  public int length() {
    return length;
  }

  private JsonWriter name(String name) {
    separate();
    return write('"').ascii(name).write('"').write(':');
  }

  /// A comma, unless this is the first in its container.
  private void separate() {
    if (length == 0) return;
    byte last = text[length - 1];
    if (last != '{' && last != '[') write(',');
  }

  private JsonWriter quoted(String value) {
    int start = length;
    write('"');
    reserve(value.length() + 1);
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c < 0x20 || c > 0x7e || c == '"' || c == '\\') {
        length = start;
        return write(Json.quote(value));
      }
      text[length++] = (byte) c;
    }
    return write('"');
  }

  private JsonWriter ascii(String value) {
    reserve(value.length());
    for (int i = 0; i < value.length(); i++) text[length++] = (byte) value.charAt(i);
    return this;
  }

  private JsonWriter write(char c) {
    reserve(1);
    text[length++] = (byte) c;
    return this;
  }

  private JsonWriter write(byte[] bytes) {
    reserve(bytes.length);
    System.arraycopy(bytes, 0, text, length, bytes.length);
    length += bytes.length;
    return this;
  }

  private void reserve(int count) {
    if (text.length - length < count)
      text = Arrays.copyOf(text, Math.max(2 * text.length, length + count));
  }

  @Override
  public String toString() {
    return new String(text, 0, length, UTF_8);
  }
}
