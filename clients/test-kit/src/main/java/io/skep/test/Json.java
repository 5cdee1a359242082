package io.skep.test;

import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts between JSON and maps, lists, strings, numbers, booleans and `null`. Small, so that
/// tests need no library for it.
final class Json {
  private final String text;
  private int at;

  private Json(String text) {
    this.text = text;
  }

  /// @throws IllegalArgumentException if a value is of another kind
  static String write(@Nullable Object value) {
    var to = new StringBuilder();
    write(value, to);
    return to.toString();
  }

  private static void write(@Nullable Object value, StringBuilder to) {
    switch (value) {
      case null -> to.append("null");
      case Map<?, ?> map -> {
        String separator = "{";
        for (var entry : map.entrySet()) {
          quote(String.valueOf(entry.getKey()), to.append(separator));
          write(entry.getValue(), to.append(':'));
          separator = ",";
        }
        to.append(map.isEmpty() ? "{}" : "}");
      }
      case Iterable<?> items -> {
        to.append('[');
        int before = to.length();
        for (Object item : items) write(item, to.length() == before ? to : to.append(','));
        to.append(']');
      }
      case Object[] items -> write(Arrays.asList(items), to);
      case Boolean flag -> to.append(flag);
      case Number number when !Double.isFinite(number.doubleValue()) ->
          throw new IllegalArgumentException(
              "Expected a number that JSON can represent, but it is " + number);
      case Number number -> to.append(number);
      case CharSequence characters -> quote(characters.toString(), to);
      case Enum<?> constant -> quote(constant.name(), to);
      // Dates and times, which expressions read as texts.
      case Temporal time -> quote(time.toString(), to);
      case TemporalAmount span -> quote(span.toString(), to);
      default ->
          throw new IllegalArgumentException(
              "Expected a map, list, string, number, boolean, date or null as a variable, but it is a %s: %s"
                  .formatted(value.getClass().getName(), value));
    }
  }

  private static void quote(String content, StringBuilder to) {
    to.append('"');
    for (int i = 0; i < content.length(); i++) {
      char c = content.charAt(i);
      if (c == '"' || c == '\\') to.append('\\').append(c);
      else if (c < ' ') to.append("\\u%04x".formatted((int) c));
      else to.append(c);
    }
    to.append('"');
  }

  /// @param text as a broker writes it
  static @Nullable Object read(String text) {
    return new Json(text).value();
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // The text is an object, whose names are texts.
  static Map<String, Object> readObject(String text) {
    return (Map<String, Object>) read(text);
  }

  /// Numbers are equal if they are worth the same: 20 and 20.0.
  static boolean areEqual(@Nullable Object one, @Nullable Object other) {
    return normal(read(write(one))).equals(normal(read(write(other))));
  }

  private static Object normal(@Nullable Object value) {
    return switch (value) {
      case null -> "null of JSON";
      case BigDecimal number ->
          number.signum() == 0 ? BigDecimal.ZERO : number.stripTrailingZeros();
      case List<?> items -> items.stream().map(Json::normal).toList();
      case Map<?, ?> map -> {
        var members = new LinkedHashMap<Object, Object>();
        map.forEach((name, member) -> members.put(name, normal(member)));
        yield members;
      }
      default -> value;
    };
  }

  private @Nullable Object value() {
    skipSpace();
    char c = text.charAt(at);
    if (c == '{') return object();
    if (c == '[') return array();
    if (c == '"') return string();
    int from = at;
    while (at < text.length() && ",]} \n\r\t".indexOf(text.charAt(at)) < 0) at++;
    String word = text.substring(from, at);
    return switch (word) {
      case "null" -> null;
      case "true" -> true;
      case "false" -> false;
      default -> new BigDecimal(word);
    };
  }

  private Map<String, Object> object() {
    var members = new LinkedHashMap<String, Object>();
    at++;
    while (next() != '}') {
      if (text.charAt(at) == ',') at++;
      skipSpace();
      String name = string();
      next();
      at++;
      members.put(name, value());
    }
    at++;
    return members;
  }

  private List<Object> array() {
    var items = new ArrayList<>();
    at++;
    while (next() != ']') {
      if (text.charAt(at) == ',') at++;
      items.add(value());
    }
    at++;
    return items;
  }

  private String string() {
    var content = new StringBuilder();
    for (at++; text.charAt(at) != '"'; at++) {
      char c = text.charAt(at);
      content.append(c == '\\' ? escaped() : c);
    }
    at++;
    return content.toString();
  }

  private char escaped() {
    char c = text.charAt(++at);
    return switch (c) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> {
        at += 4;
        yield (char) Integer.parseInt(text.substring(at - 3, at + 1), 16);
      }
      default -> c;
    };
  }

  private char next() {
    skipSpace();
    return text.charAt(at);
  }

  private void skipSpace() {
    while (" \n\r\t".indexOf(text.charAt(at)) >= 0) at++;
  }
}
