package io.skep.cli.argument;

import io.skep.api.OffsetTimes;
import io.skep.cli.output.Problem;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/// Reads the times that people type, and writes durations for them.
public final class TimeArguments {

  private TimeArguments() {}

  /// Reads a time in the past: a date, a time, or a duration such as `7d` before now. Without a
  /// zone it is UTC, as all that is printed.
  ///
  /// @throws Problem.Misuse if it is none of these
  public static Instant past(String option, String text, Instant now) {
    Duration age = TimeSpans.read(text);
    return age == null ? absolute(option, text, now) : now.minus(age);
  }

  /// As [#past], but a duration counts forward from now.
  public static Instant future(String option, String text, Instant now) {
    Duration delay = TimeSpans.read(text);
    return delay == null ? absolute(option, text, now) : now.plus(delay);
  }

  private static Instant absolute(String option, String text, Instant now) {
    if (text.equals("now")) return now;
    String iso = text.replaceFirst(" UTC$", "Z").replace(' ', 'T');
    try {
      OffsetDateTime time;
      if (!iso.contains("T")) time = LocalDate.parse(iso).atStartOfDay().atOffset(ZoneOffset.UTC);
      else if (iso.matches(".*T.*[Z+-].*")) time = OffsetTimes.parse(iso);
      else time = LocalDateTime.parse(iso).atOffset(ZoneOffset.UTC);
      return Instant.ofEpochMilli(time.toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException _) {
      throw new Problem.Misuse(
          "Invalid value for option '%s': '%s' is not a time. Use 2026-01-31, 2026-01-31T12:00 (UTC), now, or a duration such as 2h"
              .formatted(option, text));
    }
  }

  /// In its two largest units.
  public static String span(Duration span) {
    if (span.toSeconds() < 1) return span.toMillis() + " ms";
    if (span.toMinutes() < 1) return span.toSeconds() + " s";
    if (span.toHours() < 1) return "%d min %d s".formatted(span.toMinutes(), span.toSecondsPart());
    if (span.toDays() < 1) return "%d h %d min".formatted(span.toHours(), span.toMinutesPart());
    return "%d d %d h".formatted(span.toDays(), span.toHoursPart());
  }

  /// Waits between two looks at something that is under way: briefly at first, a second at most.
  ///
  /// @param looks how many there have been
  public static void pause(int looks) {
    try {
      Thread.sleep(Math.min(1_000, 50L * looks));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem("Interrupted while waiting", e);
    }
  }
}
