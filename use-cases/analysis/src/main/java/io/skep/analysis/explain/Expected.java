package io.skep.analysis.explain;

import io.skep.domain.expression.ValueType;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The types of result that the engine accepts from an expression.
enum Expected {
  ANYTHING("", ValueType.values()),
  BOOLEAN("true or false", ValueType.BOOLEAN),
  STRING("a text", ValueType.STRING),
  NUMBER("a number", ValueType.NUMBER),
  LIST("a list", ValueType.ARRAY),
  KEY("a text or a number", ValueType.STRING, ValueType.NUMBER),
  DURATION("a duration", ValueType.DURATION, ValueType.PERIOD, ValueType.STRING),
  DATE_TIME("a date and time", ValueType.DATE_TIME, ValueType.STRING);

  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<ValueType> types;

  Expected(String description, ValueType... types) {
    this.description = description;
    this.types = Set.of(types);
  }

  /// `null` if the type is accepted.
  @Nullable String problemOf(ValueType type) {
    if (types.contains(type)) return null;
    String found =
        switch (type) {
          case NULL -> "null";
          case STRING -> "a text";
          case ARRAY -> "a list";
          case OBJECT -> "an object";
          case OTHER -> "a function or a range";
          case DATE_TIME -> "a date and time";
          default -> "a " + type.name().toLowerCase(Locale.ROOT);
        };
    return "The result is %s, but must be %s".formatted(found, description);
  }
}
