package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.http.IsoTime;
import java.time.DateTimeException;
import java.util.Map;
import java.util.Set;

/// Reads a value that a client compares a field with.
public final class ValueReader {
  /// Values in the enums of Camunda's API that no item has in Skep. A filter may name them.
  private static final Map<Field, Set<String>> UNUSED_CHOICES =
      Map.of(
          JobFields.STATE, Set.of("PRIORITY_UPDATED", "TIMEOUT_UPDATED"),
          DecisionInstanceFields.STATE, Set.of("UNKNOWN", "UNSPECIFIED"),
          DecisionInstanceFields.DECISION_DEFINITION_TYPE, Set.of("UNKNOWN", "UNSPECIFIED"));

  private ValueReader() {}

  /// Reads a value of a filter.
  ///
  /// @param at the property, for errors
  /// @return of the field's type; a text for a list of texts
  /// @throws Problem if it is of another type
  static Object read(Field field, JsonNode value, String at) {
    return switch (field.type()) {
      case TEXT, TEXTS -> text(value, "a string", at);
      case CHOICE -> choice(field, value, at);
      case KEY -> key(value, at);
      case INTEGER -> integer(value, at);
      case DATE -> date(value, at);
      case BOOLEAN -> flag(value, at);
      case JSON -> throw new IllegalArgumentException("No filter takes " + field);
    };
  }

  public static String text(JsonNode value, String expected, String at) {
    if (!value.isTextual()) throw SearchProblems.property(at, expected, value);
    return value.textValue();
  }

  private static String choice(Field field, JsonNode value, String at) {
    String expected = "one of " + String.join(", ", field.choices());
    String text = text(value, expected, at);
    if (field.choices().contains(text)
        || UNUSED_CHOICES.getOrDefault(field, Set.of()).contains(text)) return text;
    throw SearchProblems.property(at, expected, value);
  }

  /// Keys come as texts, and from some clients as numbers.
  private static Long key(JsonNode value, String at) {
    if (value.isIntegralNumber() && value.canConvertToLong()) return value.longValue();
    if (value.isTextual()) {
      try {
        return Long.valueOf(value.textValue());
      } catch (NumberFormatException e) {
        // Reported below.
      }
    }
    throw SearchProblems.property(at, "a key, which is a whole number as a string", value);
  }

  static Long integer(JsonNode value, String at) {
    if (value.isIntegralNumber() && value.canConvertToLong()) return value.longValue();
    throw SearchProblems.property(at, "a whole number", value);
  }

  public static Long date(JsonNode value, String at) {
    String expected = "a time such as 2026-12-20T11:12:13.456Z";
    try {
      return IsoTime.parse(text(value, expected, at));
    } catch (DateTimeException e) {
      throw SearchProblems.property(at, expected, value);
    }
  }

  public static Boolean flag(JsonNode value, String at) {
    if (!value.isBoolean()) throw SearchProblems.property(at, "true or false", value);
    return value.booleanValue();
  }

  /// Whether the comparison of greater and less makes sense.
  static boolean isOrdered(Field field) {
    return field.type() == FieldType.INTEGER
        || field.type() == FieldType.DATE
        || field.type() == FieldType.KEY;
  }
}
