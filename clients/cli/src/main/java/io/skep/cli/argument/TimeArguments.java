package io.skep.cli.argument;

import io.skep.api.OffsetTimes;
import io.skep.cli.output.Problem;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the times that people type, and writes durations for them.
public final class TimeArguments {
  private static final Pattern AGE = Pattern.compile("(\\d{1,6})([smhd])");

  private TimeArguments() {}

  /// A date, a time or an age such as `7d`. Without a zone it is UTC, as all that is printed.
  ///
  /// @throws Problem.Misuse if it is none of these
  public static Instant parse(String text, Instant now) {
    Matcher age = AGE.matcher(text);
    if (age.matches()) {
      String form = age.group(2).equals("d") ? "P" : "PT";
      return now.minus(Duration.parse(form + text));
    }
    String iso = text.replace(' ', 'T');
    try {
      if (!iso.contains("T")) return LocalDate.parse(iso).atStartOfDay().toInstant(ZoneOffset.UTC);
      if (iso.matches(".*T.*[Z+-].*")) return OffsetTimes.parse(iso).toInstant();
      return LocalDateTime.parse(iso).toInstant(ZoneOffset.UTC);
    } catch (DateTimeException _) {
      throw new Problem.Misuse(
          "Expected a time such as 2026-01-31, 2026-01-31T12:00 or an age such as 30m, 2h, 7d, but got '%s'"
              .formatted(text));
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
