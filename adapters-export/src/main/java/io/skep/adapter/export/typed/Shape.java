package io.skep.adapter.export.typed;

import io.skep.adapter.export.stream.JsonBytes;
import io.skep.domain.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// How values with the same names differ from what the protocol has: some say more, and what they
/// do not say has to be added.
///
/// @param added members that are missing, separated by commas; may be empty
/// @param isLarger whether some are there that the protocol does not have
record Shape(Class<?> type, String added, boolean isLarger) {
  private static final Map<Key, Shape> KNOWN = new ConcurrentHashMap<>();

  private record Key(Class<?> type, long shape) {}

  /// @param type the protocol's interface for this value
  /// @param shape see [io.skep.adapter.export.stream.StoredRecord#shape]
  static Shape of(Class<?> type, long shape, byte[] value) {
    var key = new Key(type, shape);
    Shape known = KNOWN.get(key);
    if (known != null) return known;
    Shape read = read(type, value);
    KNOWN.put(key, read);
    return read;
  }

  private static Shape read(Class<?> type, byte[] value) {
    JsonObject said = JsonObject.parse(value);
    Set<String> names = new LinkedHashSet<>();
    for (int i = 0; i < said.size(); i++) names.add(said.name(i));
    boolean isLarger = !Property.of(type).keySet().containsAll(names);
    return new Shape(type, Property.fallbacks(type, names), isLarger);
  }

  /// All that the value says, and what the protocol has besides.
  void whole(byte[] value, JsonBytes to) {
    to.raw(value, value.length - 1);
    if (!added.isEmpty() && value.length > 2) to.ascii(',');
    to.ascii(added).ascii('}');
  }

  /// Exactly what the protocol has: some who take records refuse others.
  void exact(byte[] value, JsonBytes to) {
    whole(isLarger ? trimmed(value) : value, to);
  }

  private byte[] trimmed(byte[] value) {
    JsonObject said = JsonObject.parse(value);
    Map<String, Property> properties = Property.of(type);
    var exact = new JsonObject.Builder();
    for (int i = 0; i < said.size(); i++)
      if (properties.containsKey(said.name(i))) exact.append(said.name(i), said, i);
    return exact.build().text();
  }
}
