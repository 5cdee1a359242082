package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.process.element.event.definition.TimerDefinition.Kind;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/// The timer formats of release 0.1, for replaying its logs. It had no cron expressions and no zone
/// without an offset, and it accepted intervals without a length.
public final class FormerTimerSchedule {
  private FormerTimerSchedule() {}

  /// Whether that release could read a text.
  public static boolean isValid(Kind kind, String text) {
    try {
      start(0, kind, text, 0);
      return true;
    } catch (DateTimeException | ArithmeticException _) {
      return false;
    }
  }

  /// @throws DateTimeException if the text is not valid
  static Timer.Start start(int event, Kind kind, String text, long nowMs) {
    return switch (kind) {
      case DURATION -> new Timer.Start(event, after(nowMs, text), 1, "");
      case DATE -> new Timer.Start(event, at(text), 1, "");
      case CYCLE -> cycle(event, text, nowMs);
    };
  }

  /// The next time of a cycle, which may be in the past: that release skipped no missed time.
  static Timer.Start next(Timer.Start start, int repetitions, long nowMs) {
    long dueAtMs = after(start.dueAtMs(), start.interval());
    if (dueAtMs <= start.dueAtMs()) dueAtMs = Math.max(nowMs, start.dueAtMs()) + 1;
    return new Timer.Start(start.element(), dueAtMs, repetitions, start.interval());
  }

  private static long after(long fromMs, String span) {
    String text = span.strip();
    boolean isNegative = text.startsWith("-");
    String rest = isNegative || text.startsWith("+") ? text.substring(1) : text;
    int time = rest.indexOf('T');
    String days = time < 0 ? rest : rest.substring(0, time);
    ZonedDateTime end = Instant.ofEpochMilli(fromMs).atZone(ZoneOffset.UTC);
    if (time >= 0) {
      Duration duration = Duration.parse("PT" + rest.substring(time + 1));
      end = isNegative ? end.minus(duration) : end.plus(duration);
    }
    if (!days.equals("P")) {
      Period period = Period.parse(days);
      end = isNegative ? end.minus(period) : end.plus(period);
    } else if (time < 0) {
      throw new DateTimeException(
          "Expected a duration such as PT10S or P1D, but it is '%s'".formatted(span));
    }
    return toEpochMilli(end.toInstant());
  }

  private static long at(String date) {
    String text = date.strip();
    return toEpochMilli(
        text.endsWith("]")
            ? ZonedDateTime.parse(text).toInstant()
            : OffsetDateTime.parse(text).toInstant());
  }

  private static Timer.Start cycle(int event, String cycle, long nowMs) {
    String[] parts = cycle.strip().split("/", -1);
    if (parts.length < 2 || parts.length > 3 || !parts[0].startsWith("R")) throw wrongCycle(cycle);
    int repetitions;
    try {
      repetitions = parts[0].length() == 1 ? -1 : Integer.parseInt(parts[0].substring(1));
    } catch (NumberFormatException _) {
      throw wrongCycle(cycle);
    }
    if (repetitions < -1) throw wrongCycle(cycle);
    String interval = parts[parts.length - 1];
    long afterNowMs = after(nowMs, interval);
    long firstAtMs = parts.length == 3 && !parts[1].isEmpty() ? at(parts[1]) : afterNowMs;
    return new Timer.Start(event, firstAtMs, repetitions, interval);
  }

  private static DateTimeException wrongCycle(String cycle) {
    return new DateTimeException(
        "Expected a cycle such as R/PT1H, R3/PT1H or R3/2026-01-01T00:00:00Z/PT1H, but it is '%s'"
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
