package io.skep.mover.operaton;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import io.skep.api.OffsetTimes;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the timestamps that an engine returns, and extracts those embedded in its IDs.
final class Times {
  private static final Pattern TIME_BASED =
      Pattern.compile(
          "(?:.*:)?(\\p{XDigit}{8}-\\p{XDigit}{4}-1\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12})");
  private static final Pattern COUNTED = Pattern.compile("(?:.*:)?(\\d{1,18})");

  /// A time-based UUID counts tenths of microseconds from then.
  private static final Instant UUID_EPOCH = Instant.parse("1582-10-15T00:00:00Z");

  private Times() {}

  /// @param text such as `2027-01-31T10:00:00.250+0100`
  static OffsetDateTime parse(String text) {
    try {
      return OffsetTimes.parse(text);
    } catch (DateTimeParseException e) {
      throw new ClientException(
          "Expected a time such as 2027-01-31T10:00:00.250+0100, but got '%s'. Run the engine with its default date format"
              .formatted(text),
          e);
    }
  }

  /// `null` for a field that is missing or null.
  static @Nullable Instant of(JsonNode item, String field) {
    return item.hasNonNull(field) ? parse(item.get(field).asText()).toInstant() : null;
  }

  /// When an id was made, to the millisecond; `null` unless it is or ends in a time-based UUID.
  static @Nullable Instant inId(String id) {
    Matcher uuid = TIME_BASED.matcher(id);
    return uuid.matches()
        ? UUID_EPOCH.plusMillis(UUID.fromString(uuid.group(1)).timestamp() / 10_000)
        : null;
  }

  /// A number that grows with the ids that one transaction makes; empty for ids of an unknown kind.
  static OptionalLong orderOfId(String id) {
    Matcher uuid = TIME_BASED.matcher(id);
    if (uuid.matches()) return OptionalLong.of(UUID.fromString(uuid.group(1)).timestamp());
    Matcher number = COUNTED.matcher(id);
    return number.matches()
        ? OptionalLong.of(Long.parseLong(number.group(1)))
        : OptionalLong.empty();
  }
}
