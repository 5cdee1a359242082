package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.export.stream.PackedJson;
import io.skep.adapter.export.stream.Packer;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.function.BiConsumer;

/// Writes a JSON object as [PackedJson], and another one after that.
final class JsonLine {
  private final Packer tokens = new Packer();
  private long shape;

  /// How many objects within the object have begun and not ended.
  private int depth;

  JsonLine begin() {
    tokens.clear();
    tokens.beginObject();
    shape = 0;
    depth = 0;
    return this;
  }

  /// @return the object, as text
  String endText() {
    return new String(PackedJson.text(end()), UTF_8);
  }

  /// @return the object, as tokens
  byte[] end() {
    tokens.endObject();
    return tokens.toBytes();
  }

  /// A hash of the object's own names and their order. It is stored, and stays as it is.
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
    tokens.number(value);
    return this;
  }

  JsonLine flag(String name, boolean value) {
    name(name);
    tokens.flag(value);
    return this;
  }

  JsonLine text(String name, String value) {
    name(name);
    tokens.text(value);
    return this;
  }

  /// @param value in UTF-8
  JsonLine text(String name, byte[] value) {
    name(name);
    tokens.text(value);
    return this;
  }

  JsonLine texts(String name, List<String> values) {
    beginArray(name);
    for (int i = 0; i < values.size(); i++) tokens.text(values.get(i));
    return endArray();
  }

  /// @param json a whole JSON value
  JsonLine json(String name, String json) {
    name(name);
    tokens.json(json.getBytes(UTF_8));
    return this;
  }

  JsonLine json(String name, JsonObject object) {
    name(name);
    tokens.json(object.text());
    return this;
  }

  /// Items follow, up to [#endArray].
  JsonLine beginArray(String name) {
    name(name);
    tokens.beginArray();
    return this;
  }

  JsonLine endArray() {
    tokens.endArray();
    return this;
  }

  JsonLine item(long number) {
    tokens.number(number);
    return this;
  }

  /// An item that is an array itself.
  JsonLine item(List<Long> numbers) {
    tokens.beginArray();
    for (int i = 0; i < numbers.size(); i++) tokens.number(numbers.get(i));
    return endArray();
  }

  /// An item that is an object. Its members follow, up to [#endItem].
  JsonLine beginItem() {
    tokens.beginObject();
    depth++;
    return this;
  }

  JsonLine endItem() {
    tokens.endObject();
    depth--;
    return this;
  }

  /// @param name a word in ASCII, without anything that JSON would escape
  private void name(String name) {
    tokens.name(name);
    if (depth == 0) shape = shape * 0x9E37_79B9_7F4A_7C15L + name.hashCode();
  }
}
