package io.skep.domain.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Sorts the members of JSON objects by name, so that objects can be compared whatever order a
/// client has sent their members in.
@NullMarked
public final class SortedJson {
  /// Each level copies its content, so deeper values keep their order.
  private static final int MAX_DEPTH = 32;

  private SortedJson() {}

  /// Returns the object with its members sorted by name, also in nested objects.
  public static JsonObject of(JsonObject object) {
    return sorted(object, 1);
  }

  private static JsonObject sorted(JsonObject object, int depth) {
    var members = new TreeMap<String, byte[]>();
    for (int i = 0; i < object.size(); i++)
      members.put(object.name(i), sorted(object.value(i), depth + 1));
    var builder = new JsonObject.Builder();
    members.forEach(builder::append);
    return builder.build();
  }

  private static byte[] sorted(byte[] value, int depth) {
    if (depth > MAX_DEPTH || value.length <= 2) return value;
    if (value[0] == '{') return sorted(JsonObject.ofCanonical(value), depth).text();
    if (value[0] != '[') return value;
    var items = new StringJoiner(",", "[", "]");
    for (int at = 0; at < value.length - 1; ) {
      byte[] item = JsonArray.next(value, at);
      items.add(new String(sorted(item, depth + 1), UTF_8));
      at += 1 + item.length;
    }
    return items.toString().getBytes(UTF_8);
  }
}
