package io.skep.devtools.scenario;

import io.skep.api.DurationText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/// Reads the durations and instants of a scenario.
final class Times {
  private static final int LAST_YEAR = 9999;

  private Times() {}

  /// Reads `90s`, `1d 12h` or `PT1H`, and returns milliseconds, 0 or more.
  static long duration(YamlValue value) {
    try {
      return DurationText.parse(value.text()).toMillis();
    } catch (IllegalArgumentException _) {
      throw value.unexpected("a duration such as 30s, 15m, 1d 12h or PT2H");
    }
  }

  /// Reads a time with an offset, or a date as its midnight in UTC, and returns epoch milliseconds.
  static long instant(YamlValue value) {
    String text = value.text();
    try {
      OffsetDateTime time =
          text.contains("T")
              ? OffsetDateTime.parse(text)
              : LocalDate.parse(text).atStartOfDay().atOffset(ZoneOffset.UTC);
      if (time.toEpochSecond() > 0 && time.getYear() <= LAST_YEAR)
        return time.toInstant().toEpochMilli();
    } catch (DateTimeException _) {
      // Reported below.
    }
    throw value.unexpected("a time after 1970, such as 2026-03-02 or 2026-03-02T09:00:00Z");
  }
}
