package io.skep.devtools.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.cli.output.NearestName;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A value in a scenario file. Its accessors throw [MalformedScenario] if it has another form.
///
/// @param name what messages call it
/// @param line of its key, or of itself if it has no key; from 1
record YamlValue(
    String name,
    int line,
    Kind kind,
    String scalar,
    List<YamlValue> items,
    Map<String, YamlValue> members) {

  private static final int MAX_SHOWN_CHARACTERS = 60;

  enum Kind {
    NULL,
    BOOLEAN,
    NUMBER,
    TEXT,
    LIST,
    MAP
  }

  static YamlValue ofScalar(String name, int line, Kind kind, String text) {
    return new YamlValue(name, line, kind, text, List.of(), Map.of());
  }

  static YamlValue ofList(String name, int line, List<YamlValue> items) {
    return new YamlValue(name, line, Kind.LIST, "", items, Map.of());
  }

  static YamlValue ofMap(String name, int line, Map<String, YamlValue> members) {
    return new YamlValue(name, line, Kind.MAP, "", List.of(), members);
  }

  MalformedScenario unexpected(String expected) {
    String actual =
        switch (kind) {
          case NULL -> "it has no value";
          case LIST -> items.isEmpty() ? "it is an empty list" : "it is a list";
          case MAP -> members.isEmpty() ? "it is an empty map" : "it is a map";
          case BOOLEAN, NUMBER, TEXT ->
              scalar.length() > MAX_SHOWN_CHARACTERS
                  ? "it is a long text"
                  : "it is '" + scalar + "'";
        };
    return new MalformedScenario(line, "%s must be %s, but %s".formatted(name, expected, actual));
  }

  /// The members of a map. A key without a value counts as an empty map.
  Map<String, YamlValue> map() {
    if (kind != Kind.MAP && kind != Kind.NULL) throw unexpected("a map of keys and values");
    return members;
  }

  /// Returns this map after checking that it has no other keys.
  YamlValue allowing(Collection<String> keys) {
    map()
        .forEach(
            (key, value) -> {
              if (keys.contains(key)) return;
              throw new MalformedScenario(
                  value.line,
                  "Unknown key '%2$s'. Use one of %1$s.%3$s"
                      .formatted(String.join(", ", keys), key, NearestName.hint(key, keys)));
            });
    return this;
  }

  boolean has(String key) {
    return map().containsKey(key);
  }

  @Nullable YamlValue find(String key) {
    return map().get(key);
  }

  YamlValue get(String key) {
    YamlValue member = find(key);
    if (member != null) return member;
    throw new MalformedScenario(line, "Add the key '%s'".formatted(key));
  }

  /// Reads an optional member.
  <T> T get(String key, Function<YamlValue, T> reader, T otherwise) {
    YamlValue member = find(key);
    return member == null ? otherwise : reader.apply(member);
  }

  /// The items of a list. A key without a value counts as an empty list.
  List<YamlValue> list() {
    if (kind != Kind.LIST && kind != Kind.NULL) throw unexpected("a list");
    return items;
  }

  /// The items of a list, or this value as the only item.
  List<YamlValue> oneOrMore() {
    if (kind == Kind.LIST && items.isEmpty()) throw unexpected("one value or a list of values");
    return kind == Kind.LIST ? items : List.of(this);
  }

  /// A scalar as it is written.
  String text() {
    if (kind == Kind.NULL || kind == Kind.LIST || kind == Kind.MAP) throw unexpected("a text");
    return scalar;
  }

  /// A text that is not blank.
  String id() {
    if (text().isBlank()) throw unexpected("a name");
    return scalar;
  }

  /// A list of names, or a single name.
  List<String> ids() {
    return kind == Kind.LIST ? items.stream().map(YamlValue::id).toList() : List.of(id());
  }

  String oneOf(List<String> words) {
    if (kind == Kind.TEXT && words.contains(scalar)) return scalar;
    throw unexpected("one of " + String.join(", ", words));
  }

  boolean bool() {
    if (kind != Kind.BOOLEAN) throw unexpected("true or false");
    return scalar.equalsIgnoreCase("true");
  }

  int number(int least) {
    return (int) number(least, Integer.MAX_VALUE);
  }

  long number(long least, long most) {
    boolean isWhole = kind == Kind.NUMBER && scalar.matches("\\d{1,15}");
    if (!isWhole || Long.parseLong(scalar) < least || Long.parseLong(scalar) > most)
      throw unexpected("a whole number of %d or more".formatted(least));
    return Long.parseLong(scalar);
  }

  /// An optional member; empty if it is missing.
  String text(String key) {
    return get(key, YamlValue::text, "");
  }

  /// An optional member; false if it is missing.
  boolean flag(String key) {
    return get(key, YamlValue::bool, false);
  }

  /// An optional member; empty if it is missing.
  JsonObject variables(String key) {
    return get(key, YamlValue::variables, JsonObject.empty());
  }

  /// Reads the items of an optional member.
  <T> List<T> list(String key, Function<YamlValue, T> reader) {
    return get(key, all -> all.list().stream().map(reader).toList(), List.of());
  }

  /// About the heap that it takes as variables or responses.
  long bytes() {
    long bytes = 16L + scalar.length();
    for (YamlValue item : items) bytes += item.bytes();
    for (var member : members.entrySet())
      bytes += 16L + member.getKey().length() + member.getValue().bytes();
    return bytes;
  }

  /// A map as variables.
  JsonObject variables() {
    if (map().isEmpty()) return JsonObject.empty();
    var json = new StringBuilder();
    appendJson(json);
    try {
      return JsonObject.parse(json.toString().getBytes(UTF_8));
    } catch (JsonSyntaxException e) {
      throw new MalformedScenario(
          line, "Correct the variables of %s: %s".formatted(name, e.getMessage()));
    }
  }

  /// Any value as canonical JSON.
  String json() {
    return new String(ofMap(name, line, Map.of("value", this)).variables().value(0), UTF_8);
  }

  private void appendJson(StringBuilder json) {
    switch (kind) {
      case NULL -> json.append("null");
      case BOOLEAN -> json.append(bool());
      case TEXT -> Json.appendQuoted(json, scalar);
      case NUMBER -> {
        // YAML would read the postal code 01234 as 1234.
        if (!Json.isNumber(scalar))
          throw unexpected("a number in JSON's notation, or a text in quotes");
        json.append(scalar);
      }
      case LIST -> {
        json.append('[');
        for (int i = 0; i < items.size(); i++)
          items.get(i).appendJson(i == 0 ? json : json.append(','));
        json.append(']');
      }
      case MAP -> {
        int start = json.append('{').length();
        for (var member : members.entrySet()) {
          Json.appendQuoted(json.length() == start ? json : json.append(','), member.getKey());
          member.getValue().appendJson(json.append(':'));
        }
        json.append('}');
      }
    }
  }
}
