package io.skep.converter;

import java.util.Set;

/// The convention for Camunda 7's types: if the JSON of the variable `NAME` does not show its type,
/// the variable `NAME__type` holds the name of that type or of a Java class.
///
/// This is a stored format. The Spring Boot starter has its own copy, because it runs on Java 17.
/// The tests of all users of the format read the examples in `variable-types.json`.
public final class TypeVariables {
  /// Ends the name of each type variable.
  public static final String SUFFIX = "__type";

  private static final Set<String> SHOWN_BY_JSON = Set.of("String", "Boolean", "Integer", "Null");
  private static final Set<String> STORED =
      Set.of("Short", "Long", "Double", "Date", "Bytes", "Xml", "Json", "File");

  private TypeVariables() {}

  /// Returns the name of the variable that holds the type of the variable `name`.
  public static String typeVariable(String name) {
    return name + SUFFIX;
  }

  /// Returns the type that a type variable names, which can be empty. The starter can put hints in
  /// braces before it, such as the scale of a decimal.
  public static String typeIn(String text) {
    return text.startsWith("{") ? text.substring(text.indexOf('}') + 1) : text;
  }

  /// Whether a value of this type or class needs a type variable; false for an empty name.
  public static boolean isNeededFor(String type) {
    return !type.isEmpty() && !SHOWN_BY_JSON.contains(type);
  }

  /// Whether the value of a type variable names the class of an `Object`.
  public static boolean isClassName(String type) {
    return isNeededFor(type) && !STORED.contains(type);
  }
}
