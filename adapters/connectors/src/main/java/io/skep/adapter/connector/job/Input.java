package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/// Reads the input of a job, or a context within it. Null and the empty text count as not set,
/// since element templates write them for empty fields. Whatever cannot be read is an
/// [InputException] that names the field, never its value.
///
/// @param path of the context with a dot behind it; empty for the whole input
public record Input(String path, ObjectNode fields) {
  private static final Duration LONGEST = Duration.ofDays(36_500);

  /// The value as it is; a missing node if there is none.
  public JsonNode value(String name) {
    return fields.path(name);
  }

  public boolean has(String name) {
    return fields.hasNonNull(name) && !"".equals(value(name).textValue());
  }

  /// A text, also of a number or a boolean; empty if it is not set.
  public String text(String name) {
    if (!has(name)) return "";
    if (value(name).isContainerNode()) throw wrong(name, "a text");
    return plain(value(name));
  }

  public String required(String name) {
    if (has(name)) return text(name);
    throw new InputException("Expected the input '%s%s', but it is not set".formatted(path, name));
  }

  /// A text that a model may leave out or empty, but whose expression must not give null.
  public String notNull(String name) {
    if (!value(name).isNull()) return text(name);
    throw new InputException(
        "Expected a text in '%s%s', but it is null: check the variables and types in its expression"
            .formatted(path, name));
  }

  /// One of some words, in any case; as it is spelt here.
  ///
  /// @param absent empty if it has to be set
  public String choice(String name, String absent, String... words) {
    if (!has(name) && !absent.isEmpty()) return absent;
    String given = required(name).strip();
    for (String word : words) if (word.equalsIgnoreCase(given)) return word;
    throw wrong(name, "one of " + String.join(", ", words));
  }

  /// False if it is not set.
  public boolean flag(String name) {
    return choice(name, "false", "true", "false").equals("true");
  }

  /// Without fields if it is not set.
  public Input context(String name) {
    if (!has(name)) return new Input(path + name + ".", Trees.object());
    if (value(name) instanceof ObjectNode context) return new Input(path + name + ".", context);
    throw wrong(name, "a context such as ={name: \"value\"}");
  }

  /// A number of seconds or a duration of ISO 8601, from zero to 100 years.
  public Duration duration(String name, Duration absent) {
    if (!has(name)) return absent;
    String text = text(name).strip();
    try {
      Duration duration =
          text.matches("\\d{1,12}(\\.\\d{1,9})?")
              ? Duration.ofMillis((long) Math.ceil(Double.parseDouble(text) * 1000))
              : Duration.parse(text.toUpperCase(Locale.ROOT));
      if (!duration.isNegative() && duration.compareTo(LONGEST) <= 0) return duration;
    } catch (DateTimeParseException _) {
      // Reported below.
    }
    throw wrong(name, "a number of seconds or a duration such as PT30S, of 0 to 100 years");
  }

  public InputException wrong(String name, String expected) {
    return new InputException(
        "Expected '%s%s' to be %s, but it is not".formatted(path, name, expected));
  }

  /// A text as it is, a number without an exponent, and anything else as JSON.
  public static String plain(JsonNode value) {
    if (value.isTextual()) return value.asText();
    if (!value.isBigDecimal()) return value.toString();
    BigDecimal number = value.decimalValue();
    return Math.abs(number.scale()) < 400 ? number.toPlainString() : number.toString();
  }

  /// Without the values, which may be secrets.
  @Override
  public String toString() {
    return "Input " + path;
  }
}
