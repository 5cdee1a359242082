package io.skep.camunda7.variables;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// A class with its type arguments, written as in Java: `java.util.ArrayList<java.lang.Long>`.
record JavaType(String name, List<JavaType> arguments) {
  static final JavaType ANY = new JavaType("java.lang.Object", List.of());

  private static final int MAX_LENGTH = 1000;
  private static final Set<Class<?>> PLAIN = Set.of(Boolean.class, Integer.class);
  private static final Set<String> PLAIN_CONTAINERS =
      Set.of("java.util.ArrayList", "java.util.LinkedHashMap");

  /// @throws IllegalArgumentException if the text is not a type
  static JavaType parse(String text) {
    String type = text.strip();
    int open = type.indexOf('<');
    String name = open < 0 ? type : type.substring(0, open);
    if (type.length() > MAX_LENGTH
        || !name.matches("[\\p{L}\\p{N}_$.]+(\\[])*")
        || (open >= 0 && !type.endsWith(">")))
      throw new IllegalArgumentException("'%s' is not a Java type".formatted(text));
    var arguments = new ArrayList<JavaType>();
    int depth = 0;
    for (int start = open + 1, i = start; open >= 0 && i < type.length(); i++) {
      char c = type.charAt(i);
      if ((c == ',' && depth == 0) || i == type.length() - 1) {
        arguments.add(parse(type.substring(start, i)));
        start = i + 1;
      } else if (c == '<') depth++;
      else if (c == '>') depth--;
    }
    return new JavaType(name, arguments);
  }

  /// Returns the type of a value, or [#ANY] if reading its JSON gives that type anyway.
  static JavaType of(@Nullable Object given) {
    Object value = ScriptValues.toJava(given);
    if (value == null || value instanceof CharSequence || PLAIN.contains(value.getClass()))
      return ANY;
    if (value instanceof Map<?, ?> map) {
      String name = map instanceof SortedMap ? "java.util.TreeMap" : "java.util.LinkedHashMap";
      JavaType keys =
          map.keySet().stream().allMatch(Integer.class::isInstance) && !map.isEmpty()
              ? named(Integer.class)
              : common(map.keySet());
      return container(name, List.of(keys, common(map.values())));
    }
    if (value instanceof Collection<?> items) {
      String name =
          items instanceof SortedSet
              ? "java.util.TreeSet"
              : items instanceof Set
                  ? "java.util.LinkedHashSet"
                  : items instanceof LinkedList ? "java.util.LinkedList" : "java.util.ArrayList";
      return container(name, List.of(common(items)));
    }
    if (value instanceof Enum<?> constant) return named(constant.getDeclaringClass());
    if (value instanceof ZoneId) return named(ZoneId.class);
    // Camunda 7 stores every subclass of Date as a Date.
    return named(value instanceof Date ? Date.class : value.getClass());
  }

  static JavaType named(Class<?> type) {
    return new JavaType(type.getTypeName(), List.of());
  }

  private static JavaType container(String name, List<JavaType> arguments) {
    if (!arguments.stream().allMatch(ANY::equals)) return new JavaType(name, arguments);
    return PLAIN_CONTAINERS.contains(name) ? ANY : new JavaType(name, List.of());
  }

  private static JavaType common(Collection<?> values) {
    List<JavaType> types =
        values.stream().filter(Objects::nonNull).map(JavaType::of).distinct().limit(2).toList();
    return types.size() == 1 ? types.get(0) : ANY;
  }

  JavaType argument(int index) {
    return index < arguments.size() ? arguments.get(index) : ANY;
  }

  @Override
  public String toString() {
    if (arguments.isEmpty()) return name;
    return name + "<" + String.join(",", arguments.stream().map(JavaType::toString).toList()) + ">";
  }
}
