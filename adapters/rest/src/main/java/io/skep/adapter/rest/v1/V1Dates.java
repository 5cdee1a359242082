package io.skep.adapter.rest.v1;

import io.skep.http.IsoTime;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/// Dates as Operate and Tasklist write them, and Operate's date filters.
final class V1Dates {
  private static final String ROUNDING = "||/";
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxx", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private V1Dates() {}

  /// Epoch milliseconds from the first, and without the second.
  record Span(long fromMs, long untilMs) {}

  /// Such as `2022-03-17T11:50:25.729+0000`.
  static String text(long epochMs) {
    return FORMAT.format(Instant.ofEpochMilli(epochMs));
  }

  /// The millisecond of a date; with `||/d` behind it its whole day in UTC, and likewise for `y`,
  /// `M`, `w`, `h`, `m` and `s`. Weeks begin on Monday.
  ///
  /// @throws DateTimeException if it is something else
  static Span span(String text) {
    int mark = text.indexOf(ROUNDING);
    OffsetDateTime at =
        Instant.ofEpochMilli(IsoTime.parse(mark < 0 ? text : text.substring(0, mark)))
            .atOffset(ZoneOffset.UTC);
    if (mark < 0) return span(at, ChronoUnit.MILLIS);
    OffsetDateTime day = at.truncatedTo(ChronoUnit.DAYS);
    return switch (text.substring(mark + ROUNDING.length())) {
      case "y" -> span(day.withDayOfYear(1), ChronoUnit.YEARS);
      case "M" -> span(day.withDayOfMonth(1), ChronoUnit.MONTHS);
      case "w" -> span(day.with(DayOfWeek.MONDAY), ChronoUnit.WEEKS);
      case "d" -> span(day, ChronoUnit.DAYS);
      case "h" -> span(at.truncatedTo(ChronoUnit.HOURS), ChronoUnit.HOURS);
      case "m" -> span(at.truncatedTo(ChronoUnit.MINUTES), ChronoUnit.MINUTES);
      case "s" -> span(at.truncatedTo(ChronoUnit.SECONDS), ChronoUnit.SECONDS);
      default -> throw new DateTimeException("Expected a unit after " + ROUNDING);
    };
  }

  private static Span span(OffsetDateTime from, ChronoUnit unit) {
    try {
      return new Span(
          from.toInstant().toEpochMilli(), from.plus(1, unit).toInstant().toEpochMilli());
    } catch (ArithmeticException e) {
      throw new DateTimeException("Expected a time that fits into 64 bits of milliseconds", e);
    }
  }
}
