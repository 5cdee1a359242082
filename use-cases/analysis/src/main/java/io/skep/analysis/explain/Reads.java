package io.skep.analysis.explain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.search.Likeness;
import io.skep.port.in.query.InstanceExplanations.Read;
import io.skep.port.in.query.InstanceExplanations.ReadState;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Looks up the values that an expression has read, and suggests names for those that are missing.
final class Reads {
  /// Of a value or a message in a response.
  static final int MAX_CHARS = 1_000;

  /// Among which a similar name is looked for.
  private static final int MAX_NAMES = 2_000;

  private Reads() {}

  /// @param json the value of the path's variable, `null` if there is none
  /// @param names of the variables in scope
  static Read of(List<String> path, byte @Nullable [] json, Collection<String> names) {
    if (json == null) return missing(path, 0, names);
    byte[] value = json;
    int length = 1;
    // FEEL also has properties of lists and dates: such a value is shown as a whole.
    for (; length < path.size() && value[0] == '{'; length++) {
      JsonObject object = JsonObject.parse(value);
      int index = object.indexOf(path.get(length));
      if (index < 0)
        return missing(
            path, length, IntStream.range(0, object.size()).mapToObj(object::name).toList());
      value = object.value(index);
    }
    return new Read(String.join(".", path.subList(0, length)), ReadState.FOUND, text(value), null);
  }

  /// The value at a path within an object, or JSON's `null`.
  static byte[] valueAt(byte[] json, List<String> path) {
    var reader = new JsonReader(json);
    for (String name : path) if (!reader.enterMember(name)) return Json.nullValue();
    int start = reader.position();
    reader.skip();
    return Arrays.copyOfRange(json, start, reader.position());
  }

  /// A copy of a value in which the member at an existing path is replaced.
  static byte[] with(byte[] json, List<String> path, byte[] member) {
    if (path.isEmpty() || json[0] != '{') return member;
    JsonObject object = JsonObject.parse(json);
    var members = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < object.size(); i++) members.put(object.name(i), object.value(i));
    members.computeIfPresent(
        path.getFirst(), (_, inner) -> with(inner, path.subList(1, path.size()), member));
    return JsonObject.of(members).text();
  }

  private static Read missing(List<String> path, int index, Collection<String> names) {
    String name = path.get(index);
    String owner = index == 0 ? "" : String.join(".", path.subList(0, index)) + ".";
    String closest = Likeness.nearest(name, names.stream().limit(MAX_NAMES).toList());
    return new Read(
        owner + name, ReadState.MISSING, null, closest == null ? null : owner + closest);
  }

  static String text(byte[] json) {
    // A character takes four bytes at most.
    return abbreviated(new String(json, 0, Math.min(json.length, 4 * (MAX_CHARS + 1)), UTF_8));
  }

  static String abbreviated(String text) {
    return abbreviated(text, MAX_CHARS);
  }

  static String abbreviated(String text, int maxChars) {
    if (text.length() <= maxChars) return text;
    int end = Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars;
    return text.substring(0, end) + "…";
  }
}
