package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The members of a JSON object. One that is absent counts as empty, false or 0. All methods throw
/// [IllegalArgumentException] if a value has another type.
record Members(JsonObject json) {
  static final Members EMPTY = new Members(JsonObject.empty());

  /// @param text canonical JSON; `null` for an empty object
  static Members of(@Nullable String text) {
    return text == null ? EMPTY : of(text.getBytes(UTF_8));
  }

  static Members of(byte[] object) {
    return new Members(JsonObject.ofCanonical(require(object, "{", "an object")));
  }

  List<String> names() {
    return IntStream.range(0, json.size()).mapToObj(json::name).toList();
  }

  boolean has(String name) {
    return json.indexOf(name) >= 0;
  }

  byte[] value(String name) {
    return json.value(json.indexOf(name));
  }

  Members object(String name) {
    return has(name) ? of(value(name)) : EMPTY;
  }

  JsonObject variables() {
    return object("variables").json;
  }

  String text(String name) {
    return has(name) ? Json.unquote(require(value(name), "\"", "a string")) : "";
  }

  long number(String name) {
    return has(name) ? Long.parseLong(new String(value(name), UTF_8)) : 0;
  }

  boolean flag(String name) {
    return has(name) && value(name)[0] == 't';
  }

  /// A value that is no list counts as its only item.
  <T> List<T> list(String name, Function<byte[], T> item) {
    if (!has(name)) return List.of();
    byte[] value = value(name);
    return (value[0] == '[' ? JsonArray.items(value) : List.of(value)).stream().map(item).toList();
  }

  private static byte[] require(byte[] json, String start, String type) {
    if (json[0] == start.charAt(0)) return json;
    throw new IllegalArgumentException(
        "Expected %s, but got %s".formatted(type, new String(json, UTF_8)));
  }
}
