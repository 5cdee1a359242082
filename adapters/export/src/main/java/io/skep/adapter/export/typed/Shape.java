package io.skep.adapter.export.typed;

import io.skep.adapter.export.stream.JsonBytes;
import io.skep.adapter.export.stream.PackedJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The difference between stored values with one set of field names and the protocol's interface:
/// extra fields, and missing ones that have to be added.
///
/// @param added the missing members with their defaults, separated by commas; may be empty
/// @param extra the zero-based indexes of the members that the protocol lacks
record Shape(Class<?> type, String added, BitSet extra) {
  private static final Map<Key, Shape> KNOWN = new ConcurrentHashMap<>();

  private record Key(Class<?> type, long shape) {}

  /// @param type the protocol's interface for this value
  /// @param shape see [io.skep.adapter.export.stream.StoredRecord#shape]
  static Shape of(Class<?> type, long shape, byte[] value) {
    var key = new Key(type, shape);
    Shape known = KNOWN.get(key);
    if (known != null) return known;
    Shape read = read(type, PackedJson.text(value));
    KNOWN.put(key, read);
    return read;
  }

  private static Shape read(Class<?> type, byte[] value) {
    Set<String> names = new LinkedHashSet<>();
    var extra = new BitSet();
    List<Member> members = members(value);
    for (int i = 0; i < members.size(); i++) {
      String name = members.get(i).name;
      names.add(name);
      extra.set(i, !Property.of(type).containsKey(name));
    }
    return new Shape(type, Property.fallbacks(type, names), extra);
  }

  /// Writes all fields of the value, plus defaults for the missing protocol fields.
  void whole(byte[] value, JsonBytes to) {
    int start = to.size();
    PackedJson.write(value, to);
    complete(start, to);
  }

  /// Writes exactly the protocol's fields, because some consumers reject unknown ones.
  void exact(byte[] value, JsonBytes to) {
    int start = to.size();
    if (PackedJson.isPacked(value)) PackedJson.write(value, extra, to);
    else PackedJson.write(extra.isEmpty() ? value : trimmed(value), to);
    complete(start, to);
  }

  /// Adds the missing members to the object that was written from offset `start`.
  private void complete(int start, JsonBytes to) {
    if (added.isEmpty()) return;
    to.cutTo(to.size() - 1);
    if (to.size() > start + 1) to.ascii(',');
    to.ascii(added).ascii('}');
  }

  private byte[] trimmed(byte[] value) {
    Map<String, Property> properties = Property.of(type);
    var exact = new ByteArrayOutputStream(value.length);
    exact.write('{');
    for (Member member : members(value)) {
      if (!properties.containsKey(member.name)) continue;
      if (exact.size() > 1) exact.write(',');
      exact.write(value, member.from, member.to - member.from);
    }
    exact.write('}');
    return exact.toByteArray();
  }

  /// A name and its value, at the bytes `from` up to `to`.
  private record Member(String name, int from, int to) {}

  /// Splits an object that Skep wrote into its members. The engine's parser would reject some
  /// objects, because variables at its limits are deeper and larger inside a record.
  private static List<Member> members(byte[] object) {
    var members = new ArrayList<Member>();
    String name = null;
    int from = 0;
    int depth = 0;
    for (int at = 0; at < object.length; at++) {
      byte each = object[at];
      if (each == '"') {
        int start = at++;
        while (object[at] != '"') at += object[at] == '\\' ? 2 : 1;
        if (name != null) continue;
        name = new String(object, start + 1, at - start - 1, StandardCharsets.UTF_8);
        from = start;
      }
      if (depth == 1 && name != null && (each == ',' || each == '}')) {
        members.add(new Member(name, from, at));
        name = null;
      }
      if (each == '{' || each == '[') depth++;
      if (each == '}' || each == ']') depth--;
    }
    return members;
  }
}
