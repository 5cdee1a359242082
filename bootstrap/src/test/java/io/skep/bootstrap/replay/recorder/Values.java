package io.skep.bootstrap.replay.recorder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Builds a release's records from text. Arguments are given in order or as `name=value`. A value
/// is a word, a `'text'`, JSON, a `[list]`, a `(record)`, or `Name(arguments)` for an interface.
final class Values {
  private static final Pattern NAMED = Pattern.compile("(\\w+)=(.*)");

  /// For omitted components. All others are empty, 0, `false` or `null`.
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "tenantId", "<default>",
          "tenantIds", "[<default>]",
          "version", "-1",
          "ancestorKey", "-1",
          "worker", "worker",
          "timeoutMs", "60000",
          "maxJobs", "32",
          "maxBytes", "4000000",
          "details", "NONE",
          "options", "USUAL");

  private Values() {}

  /// Builds the record of a name that implements an interface.
  static Object named(Class<?> type, String name, List<String> arguments, Map<String, ?> given) {
    Class<?> record = Reflection.recordsOf(type).get(name);
    if (record == null) throw new NotInReleaseException(name);
    return record(record, arguments, given);
  }

  /// @param given values that need no parsing; the record need not have their components
  static Object record(Class<?> type, List<String> arguments, Map<String, ?> given) {
    RecordComponent[] components = type.getRecordComponents();
    var texts = new HashMap<String, String>();
    for (int i = 0; i < arguments.size(); i++) {
      var named = NAMED.matcher(arguments.get(i));
      if (named.matches()) texts.put(named.group(1), named.group(2));
      else if (i < components.length) texts.put(components[i].getName(), arguments.get(i));
      else throw new NotInReleaseException(arguments.get(i));
    }
    var values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      String name = components[i].getName();
      String text = texts.containsKey(name) ? texts.remove(name) : DEFAULTS.get(name);
      values[i] =
          given.containsKey(name) ? given.get(name) : of(components[i].getGenericType(), text);
    }
    if (!texts.isEmpty()) throw new NotInReleaseException(texts.keySet().toString());
    var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    return Reflection.create(type, types, values);
  }

  private static Object of(Type generic, String text) {
    if (generic instanceof ParameterizedType list) {
      List<String> items = text == null ? List.of() : Line.split(Line.inner(text), ',');
      return items.stream().map(item -> of(list.getActualTypeArguments()[0], item)).toList();
    }
    var type = (Class<?>) generic;
    String plain = text == null ? "" : text.startsWith("'") ? Line.inner(text) : text;
    return switch (type.getSimpleName()) {
      case "String" -> plain;
      case "byte[]" -> plain.getBytes(UTF_8);
      case "boolean" -> Boolean.valueOf(text);
      case "int", "Integer" -> Integer.valueOf(text == null ? "0" : text);
      case "long", "Long" -> Long.valueOf(text == null ? "0" : text);
      case "JsonObject" ->
          Reflection.call(type, "parse", (Object) (text == null ? "{}" : text).getBytes(UTF_8));
      default -> text == null ? null : composite(type, text);
    };
  }

  private static Object composite(Class<?> type, String text) {
    int open = text.indexOf('(');
    if (open < 0) return Reflection.constant(type, text);
    List<String> arguments = Line.split(Line.inner(text.substring(open)), ' ');
    return open == 0
        ? record(type, arguments, Map.of())
        : named(type, text.substring(0, open), arguments, Map.of());
  }
}
