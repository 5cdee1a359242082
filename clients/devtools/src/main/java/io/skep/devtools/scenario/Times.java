package io.skep.devtools.scenario;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the durations and instants of a scenario.
final class Times {
  private static final Pattern PART = Pattern.compile("(\\d{1,9})(ms|s|m|h|d|w) ?");
  private static final Map<String, Long> UNIT_MS =
      Map.of(
          "ms",
          1L,
          "s",
          1_000L,
          "m",
          60_000L,
          "h",
          3_600_000L,
          "d",
          86_400_000L,
          "w",
          604_800_000L);
  private static final int LAST_YEAR = 9999;

  private Times() {}

  /// Reads `90s`, `1d 12h` or `PT1H`, and returns milliseconds, 0 or more.
  static long duration(YamlValue value) {
    String text = value.text();
    try {
      long ms = text.startsWith("P") ? Duration.parse(text).toMillis() : sumOfParts(text);
      if (ms >= 0) return ms;
    } catch (DateTimeException | ArithmeticException _) {
      // Reported below.
    }
    throw value.unexpected("a duration such as 30s, 15m, 1d 12h or PT2H");
  }

  /// Returns -1 if the text has anything but parts.
  private static long sumOfParts(String text) {
    Matcher part = PART.matcher(text);
    long ms = 0;
    int end = 0;
    for (; part.region(end, text.length()).lookingAt(); end = part.end())
      ms =
          Math.addExact(
              ms, Long.parseLong(part.group(1)) * UNIT_MS.getOrDefault(part.group(2), 0L));
    return end > 0 && end == text.length() ? ms : -1;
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
