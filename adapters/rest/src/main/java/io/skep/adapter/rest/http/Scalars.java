package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import org.jspecify.annotations.Nullable;

/// Converts a canonical JSON value to another scalar type. Each method returns `null` if the value
/// has no such form.
final class Scalars {
  private Scalars() {}

  /// Other numbers are not converted, because canonical JSON may have changed their digits.
  static @Nullable String asText(byte[] value) {
    String text = new String(value, UTF_8);
    return text.matches("true|false|-?[0-9]{1,19}") ? text : null;
  }

  /// The digits of a number of 64 bits. A fraction is cut off.
  static @Nullable String asWholeNumber(byte[] value) {
    String text = content(value);
    if (value[0] != '"') text = text.replaceFirst("\\.[0-9]+$", "");
    try {
      return String.valueOf(Long.parseLong(text));
    } catch (NumberFormatException _) {
      return null;
    }
  }

  static @Nullable Boolean asBoolean(byte[] value) {
    return switch (content(value)) {
      case "true", "True", "TRUE", "1" -> true;
      case "false", "False", "FALSE", "0" -> false;
      default -> null;
    };
  }

  private static String content(byte[] value) {
    return value[0] == '"' ? Json.unquote(value).strip() : new String(value, UTF_8);
  }
}
