package io.skep.domain.engine.operation.batch;

import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A variable, or a member of an object within it, such as `customer.zip`.
///
/// @param members the names from the outermost object inward; empty for the variable itself
public record VariablePath(String variable, List<String> members) {
  /// As in FEEL, backticks enclose a name that has other characters, such as a dot.
  private static final Pattern NAME = Pattern.compile("`([^`]++)`|([^`.\\[]++)");

  static VariablePath of(List<String> names) {
    return new VariablePath(names.getFirst(), names.subList(1, names.size()));
  }

  /// Reads names with dots between them.
  ///
  /// @return `null` if a name is empty, a backtick is not closed, or there is an index of a list
  public static @Nullable VariablePath parse(String text) {
    var names = new ArrayList<String>();
    Matcher name = NAME.matcher(text);
    for (int at = 0; name.region(at, text.length()).lookingAt(); at = name.end() + 1) {
      names.add(name.group(1) != null ? name.group(1) : name.group(2));
      if (name.end() == text.length()) return of(List.copyOf(names));
      if (text.charAt(name.end()) != '.') break;
    }
    return null;
  }

  /// The value at this path; `null` if there is none.
  ///
  /// @param variables canonical, like all values here
  byte @Nullable [] readIn(JsonObject variables) {
    byte[] value = memberOf(variables, variable);
    for (String member : members)
      value =
          value == null || value[0] != '{' ? null : memberOf(JsonObject.ofCanonical(value), member);
    return value;
  }

  /// The whole variable after a value is set at this path. The last name may be new.
  ///
  /// @return `null` unless each name before the last is an object
  byte @Nullable [] writtenIn(JsonObject variables, byte[] value) {
    return written(memberOf(variables, variable), members, value);
  }

  private static byte @Nullable [] written(
      byte @Nullable [] before, List<String> names, byte[] value) {
    if (names.isEmpty()) return value;
    if (before == null || before[0] != '{') return null;
    JsonObject object = JsonObject.ofCanonical(before);
    String name = names.getFirst();
    byte[] inner = written(memberOf(object, name), names.subList(1, names.size()), value);
    if (inner == null) return null;
    var after = new JsonObject.Builder();
    for (int i = 0; i < object.size(); i++) {
      if (object.name(i).equals(name)) after.append(name, inner);
      else after.append(object.name(i), object, i);
    }
    if (object.indexOf(name) < 0) after.append(name, inner);
    return after.build().text();
  }

  private static byte @Nullable [] memberOf(JsonObject object, String name) {
    int at = object.indexOf(name);
    return at < 0 ? null : object.value(at);
  }

  /// Whether a change at this path can change the value at another: one contains the other.
  boolean overlaps(VariablePath other) {
    int common = Math.min(members.size(), other.members.size());
    return variable.equals(other.variable)
        && members.subList(0, common).equals(other.members.subList(0, common));
  }

  @Override
  public String toString() {
    return members.isEmpty() ? variable : variable + "." + String.join(".", members);
  }
}
