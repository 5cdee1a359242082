package io.skep.adapter.rest.camunda7;

import io.skep.domain.time.TimeFormats;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Camunda 7's date format, `2026-01-31T09:00:00.000+0100`, whose offset has no colon.
final class EngineDates {
  static final String EXAMPLE = "a date such as 2026-01-31T09:00:00.000+0100";

  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSZ", Locale.ROOT);

  private EngineDates() {}

  /// Formats epoch milliseconds in UTC; `null` for `null`.
  static @Nullable String format(@Nullable Long epochMs) {
    return epochMs == null ? null : format(Instant.ofEpochMilli(epochMs).atOffset(ZoneOffset.UTC));
  }

  static String format(OffsetDateTime time) {
    return FORMAT.format(time);
  }

  /// Also reads ISO 8601, and the `UTC+00:00` of older Node clients; `null` for any other text.
  static @Nullable OffsetDateTime parse(String text) {
    if (text.length() > 50 || text.startsWith("+") || text.startsWith("-")) return null;
    try {
      return OffsetDateTime.parse(text.replaceFirst("UTC(?=[+-])", ""), TimeFormats.WITH_OFFSET);
    } catch (DateTimeParseException _) {
      return null;
    }
  }
}
