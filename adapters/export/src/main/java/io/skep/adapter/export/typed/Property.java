package io.skep.adapter.export.typed;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A property of a protocol value, as declared by a getter of its interface.
///
/// @param name the name in JSON
/// @param fallback the default value as JSON, for records that lack the property
record Property(String name, Type type, String fallback) {
  /// The names of enum constants that serve as defaults.
  static final List<String> UNSPECIFIED = List.of("UNSPECIFIED", "UNKNOWN");

  private static final ClassValue<Map<String, Property>> OF_TYPE =
      new ClassValue<>() {
        @Override
        protected Map<String, Property> computeValue(Class<?> type) {
          return read(type);
        }
      };

  /// Returns the properties of an interface, sorted by name.
  static Map<String, Property> of(Class<?> type) {
    return OF_TYPE.get(type);
  }

  private static Map<String, Property> read(Class<?> type) {
    var properties = new TreeMap<String, Property>();
    for (Method method : type.getMethods()) {
      String name = nameOf(method);
      if (name == null || !Modifier.isAbstract(method.getModifiers())) continue;
      String fallback = fallback(method.getReturnType());
      properties.put(name, new Property(name, method.getGenericReturnType(), fallback));
    }
    return new LinkedHashMap<>(properties);
  }

  /// The name of the property that a method returns, `null` if it is no getter.
  static @Nullable String nameOf(Method method) {
    if (method.getParameterCount() > 0 || Modifier.isStatic(method.getModifiers())) return null;
    String name = method.getName();
    if (name.startsWith("get") && name.length() > 3) return decapitalized(name.substring(3));
    return name.startsWith("is") && name.length() > 2 ? decapitalized(name.substring(2)) : null;
  }

  private static String decapitalized(String name) {
    return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
  }

  private static String fallback(Class<?> type) {
    if (type == boolean.class) return "false";
    if (type.isPrimitive()) return "-1";
    if (type == String.class || type == byte[].class) return "\"\"";
    if (Collection.class.isAssignableFrom(type)) return "[]";
    if (Map.class.isAssignableFrom(type)) return "{}";
    if (type.isEnum()) return unspecified(type);
    return type.isInterface() ? "{" + fallbacks(type, Set.of()) + "}" : "null";
  }

  private static String unspecified(Class<?> type) {
    for (Object constant : type.getEnumConstants()) {
      String name = ((Enum<?>) constant).name();
      if (UNSPECIFIED.contains(name)) return "\"" + name + "\"";
    }
    return "null";
  }

  /// The default values of all properties except the given ones, as comma-separated JSON members.
  static String fallbacks(Class<?> type, Set<String> said) {
    return of(type).values().stream()
        .filter(property -> !said.contains(property.name))
        .map(property -> "\"" + property.name + "\":" + property.fallback)
        .collect(Collectors.joining(","));
  }
}
