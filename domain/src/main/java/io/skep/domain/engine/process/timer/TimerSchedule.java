package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.process.timer.Recurrence.ByCron;
import io.skep.domain.engine.process.timer.Recurrence.Every;
import io.skep.domain.engine.process.timer.Recurrence.Span;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads when a timer is due. Calendars are those of UTC unless a zone is named, whose rules are
/// the JDK's.
public final class TimerSchedule {
  /// `2026-01-01T09:00:00+01:00`, then perhaps `[Europe/Berlin]` or `@Europe/Berlin`.
  private static final Pattern ZONED =
      Pattern.compile("(.*?)(?:\\[([^\\]]+)]|@(.+))", Pattern.DOTALL);

  private TimerSchedule() {}

  /// @param interval as in [Timer.Start#interval]
  public record Cycle(long firstAtMs, int repetitions, String interval) {}

  /// The end of a span that begins at a time.
  ///
  /// @param span in ISO 8601: `PT10S`, `P1DT2H`, `P1Y2M`, `P1Y2DT3H`; a sign in front negates it
  /// @throws DateTimeException if it is not of that form or leads beyond what a date can be
  public static long after(long fromMs, String span) {
    return toEpochMilli(Span.of(span).addTo(utc(fromMs), 1).toInstant());
  }

  /// @param date an ISO 8601 date and time with an offset, a zone or both: `2026-01-01T00:00:00Z`,
  ///   `2026-01-01T00:00:00+01:00[Europe/Berlin]`, `2026-01-01T00:00:00@Europe/Berlin`
  /// @throws DateTimeException if it is not of that form
  public static long at(String date) {
    return toEpochMilli(date(date).toInstant());
  }

  private static ZonedDateTime date(String date) {
    String text = date.strip();
    Matcher zoned = ZONED.matcher(text);
    if (!zoned.matches()) return OffsetDateTime.parse(text).toZonedDateTime();
    ZoneId zone = ZoneId.of(zoned.group(2) != null ? zoned.group(2) : zoned.group(3));
    String time = zoned.group(1);
    boolean hasOffset = time.matches("(?s).*T.*([Zz]|[+-][0-9:]+)");
    return hasOffset
        ? OffsetDateTime.parse(time).atZoneSameInstant(zone)
        : LocalDateTime.parse(time).atZone(zone);
  }

  /// @param cycle `R/PT1H`, `R3/PT1H`, `R3/2026-01-01T00:00:00Z/PT1H`, or a cron expression, which
  ///   may have a zone behind it: `0 0 9-17 * * MON-FRI`, `@daily [Europe/Berlin]`
  /// @throws DateTimeException if it is not of that form, or if its interval has no length
  public static Cycle cycle(long nowMs, String cycle) {
    return cycle(nowMs, cycle, true);
  }

  /// As above, for a log entry.
  ///
  /// @param inRepeatedHour whether the entry lacks [Replayed#CRON_SKIPS_REPEATED_HOUR]
  static Cycle cycle(long nowMs, String cycle, boolean inRepeatedHour) {
    String text = cycle.strip();
    if (isCron(text)) return new Cycle(next(nowMs, text, nowMs, inRepeatedHour), -1, text);
    int start = text.indexOf('/');
    int interval = text.lastIndexOf('/');
    if (start < 0 || !text.matches("(?s)R(-1|[0-9]{0,10})/.*")) throw wrongCycle(cycle);
    int repetitions = repetitions(text.substring(1, start), cycle);
    String every = text.substring(interval + 1);
    Span span = Span.of(every);
    if (span.isNothing()) {
      throw new DateTimeException(
          "Expected a cycle with an interval of a millisecond or more, but it is '%s'"
              .formatted(cycle));
    }
    // Also finds out whether a date can be as late.
    long afterNowMs = after(nowMs, every);
    String begin = start == interval ? "" : text.substring(start + 1, interval).strip();
    if (begin.isEmpty()) return new Cycle(afterNowMs, repetitions, every);
    ZonedDateTime first = date(begin);
    boolean sameEverywhere =
        first.getZone() instanceof ZoneOffset && span.days().toTotalMonths() == 0;
    return new Cycle(
        toEpochMilli(first.toInstant()), repetitions, sameEverywhere ? every : begin + "/" + every);
  }

  private static int repetitions(String digits, String cycle) {
    if (digits.isEmpty() || digits.equals("-1")) return -1;
    long repetitions = Long.parseLong(digits);
    if (repetitions > Integer.MAX_VALUE) throw wrongCycle(cycle);
    return (int) repetitions;
  }

  /// When a cycle is due again: in its rhythm, but later than now. What it missed is past.
  ///
  /// @param dueAtMs when it was due
  /// @param interval as in [Timer.Start#interval]
  /// @throws DateTimeException if that is beyond what a date can be
  public static long next(long dueAtMs, String interval, long nowMs) {
    return next(dueAtMs, interval, nowMs, true);
  }

  /// As above, for a log entry.
  ///
  /// @param inRepeatedHour whether the entry lacks [Replayed#CRON_SKIPS_REPEATED_HOUR]
  static long next(long dueAtMs, String interval, long nowMs, boolean inRepeatedHour) {
    Instant last = Instant.ofEpochMilli(Math.max(dueAtMs, nowMs));
    Recurrence rhythm = rhythm(dueAtMs, interval, inRepeatedHour);
    Instant next = rhythm.after(last);
    // Timers count in milliseconds.
    while (toEpochMilli(next) <= last.toEpochMilli()) next = rhythm.after(next);
    return toEpochMilli(next);
  }

  private static Recurrence rhythm(long dueAtMs, String interval, boolean inRepeatedHour) {
    if (isCron(interval)) return cron(interval, inRepeatedHour);
    int slash = interval.lastIndexOf('/');
    Span span = Span.of(interval.substring(slash + 1));
    // Earlier versions took intervals without a length. They would be due for ever at one moment.
    if (span.isNothing()) span = Span.of("PT0.001S");
    return new Every(slash < 0 ? utc(dueAtMs) : date(interval.substring(0, slash)), span);
  }

  private static ByCron cron(String text, boolean inRepeatedHour) {
    int bracket = text.indexOf('[');
    if (bracket < 0 || !text.endsWith("]"))
      return new ByCron(new Cron(text), ZoneOffset.UTC, false);
    var cron = new Cron(text.substring(0, bracket).strip());
    var zone = ZoneId.of(text.substring(bracket + 1, text.length() - 1));
    return new ByCron(cron, zone, inRepeatedHour && cron.isFrequent());
  }

  /// Tells it from `R3/PT1H`, `PT1H` and `2026-01-01T00:00:00Z/P1M`.
  private static boolean isCron(String text) {
    return text.startsWith("@") || text.matches("(?s)\\S+(\\s+\\S+)+");
  }

  private static ZonedDateTime utc(long ms) {
    return Instant.ofEpochMilli(ms).atZone(ZoneOffset.UTC);
  }

  private static DateTimeException wrongCycle(String cycle) {
    return new DateTimeException(
        "Expected a cycle such as R/PT1H, R3/PT1H or R3/2026-01-01T00:00:00Z/PT1H, or a cron expression such as '0 0 9-17 * * MON-FRI', but it is '%s'"
            .formatted(cycle));
  }

  private static long toEpochMilli(Instant instant) {
    try {
      return instant.toEpochMilli();
    } catch (ArithmeticException e) {
      throw new DateTimeException(
          "Expected a time within the next 292 million years, but it is %s".formatted(instant), e);
    }
  }
}
