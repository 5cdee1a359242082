package io.skep.adapter.export;

import io.skep.adapter.export.stream.JsonBytes;
import java.util.List;
import java.util.function.BiConsumer;

/// Writes a flat JSON object, and another one after that.
final class JsonLine {
  private final JsonBytes text = new JsonBytes(128);
  private boolean first;
  private long shape;

  JsonLine begin() {
    text.cutTo(0);
    text.ascii('{');
    first = true;
    shape = 0;
    return this;
  }

  /// @return the object, as text
  String endText() {
    return text.ascii('}').toString();
  }

  /// @return the object, as text in UTF-8
  byte[] end() {
    return text.ascii('}').toBytes();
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
    text.number(value);
    return this;
  }

  JsonLine flag(String name, boolean value) {
    name(name);
    text.ascii(value ? "true" : "false");
    return this;
  }

  JsonLine text(String name, String value) {
    name(name);
    text.quoted(value);
    return this;
  }

  JsonLine texts(String name, List<String> values) {
    name(name);
    text.ascii('[');
    for (int i = 0; i < values.size(); i++) {
      if (i > 0) text.ascii(',');
      text.quoted(values.get(i));
    }
    text.ascii(']');
    return this;
  }

  /// @param json a whole JSON value
  JsonLine json(String name, String json) {
    name(name);
    text.raw(json);
    return this;
  }

  /// @param name a word in ASCII, without anything that JSON would escape
  private void name(String name) {
    if (!first) text.ascii(',');
    first = false;
    text.ascii('"').ascii(name).ascii("\":");
    shape = shape * 0x9E37_79B9_7F4A_7C15L + name.hashCode();
  }
}
