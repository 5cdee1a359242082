package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import java.util.List;
import java.util.function.BiConsumer;

/// Writes a flat JSON object, and another one after that.
final class JsonLine {
  private final StringBuilder text = new StringBuilder();
  private boolean first;
  private long shape;

  JsonLine begin() {
    text.setLength(0);
    text.append('{');
    first = true;
    shape = 0;
    return this;
  }

  /// @return the object, as text
  String endText() {
    return text.append('}').toString();
  }

  /// @return the object, as text in UTF-8
  byte[] end() {
    return endText().getBytes(UTF_8);
  }

  /// A hash of the names and their order. It is stored, and stays as it is.
  long shape() {
    return shape;
  }

  /// A JSON array of objects.
  static <T> String list(List<T> items, BiConsumer<T, JsonLine> writer) {
    var list = new StringBuilder("[");
    for (T item : items) {
      if (list.length() > 1) list.append(',');
      var entry = new JsonLine().begin();
      writer.accept(item, entry);
      list.append(entry.endText());
    }
    return list.append(']').toString();
  }

  JsonLine number(String name, long value) {
    name(name);
    text.append(value);
    return this;
  }

  JsonLine flag(String name, boolean value) {
    name(name);
    text.append(value);
    return this;
  }

  JsonLine text(String name, String value) {
    name(name);
    Json.appendQuoted(text, value);
    return this;
  }

  JsonLine texts(String name, List<String> values) {
    name(name);
    text.append('[');
    for (int i = 0; i < values.size(); i++) {
      if (i > 0) text.append(',');
      Json.appendQuoted(text, values.get(i));
    }
    text.append(']');
    return this;
  }

  /// @param json a whole JSON value
  JsonLine json(String name, String json) {
    name(name);
    text.append(json);
    return this;
  }

  /// @param name a word, without anything that JSON would escape
  private void name(String name) {
    if (!first) text.append(',');
    first = false;
    text.append('"').append(name).append("\":");
    shape = shape * 0x9E37_79B9_7F4A_7C15L + name.hashCode();
  }
}
