package io.skep.domain.engine.process.timer;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/// Computes the times at which a timer cycle is due, from a fixed interval or a cron expression.
sealed interface Recurrence {

  /// The first due time after the given one.
  ///
  /// @throws DateTimeException if that time is outside the range of dates
  Instant after(Instant time);

  /// A cycle with a fixed interval.
  ///
  /// @param start the first due time. All others are computed from it, so that short months and
  ///   daylight saving gaps do not shift later ones
  record Every(ZonedDateTime start, Span span) implements Recurrence {
    @Override
    public Instant after(Instant time) {
      if (time.isBefore(start.toInstant())) return start.toInstant();
      // Start with a low estimate, because months and days vary in length.
      double passed = Duration.between(start.toInstant(), time).toMillis() - span.unevenMs();
      long times = Math.max(0, (long) (passed / span.aboutMs()) - 2);
      Instant next;
      do next = span.addTo(start, ++times).toInstant();
      while (!next.isAfter(time));
      return next;
    }
  }

  /// A cycle that follows a cron expression in the local time of a zone.
  ///
  /// @param inRepeatedHour whether it is due again at local times that occur twice
  record ByCron(Cron cron, ZoneId zone, boolean inRepeatedHour) implements Recurrence {
    @Override
    public Instant after(Instant time) {
      Instant next = firstOccurrenceAfter(time);
      if (!inRepeatedHour) return next;
      // The clocks may have been set back already, by a day at most.
      var change = zone.getRules().nextTransition(time.minus(Duration.ofDays(1)));
      while (change != null && change.getInstant().isBefore(next)) {
        if (change.isOverlap()) {
          Instant justBefore = change.getInstant().minusNanos(1);
          Instant from = time.isAfter(justBefore) ? time : justBefore;
          var local = cron.after(LocalDateTime.ofInstant(from, change.getOffsetAfter()));
          if (local.isBefore(change.getDateTimeBefore()))
            return local.toInstant(change.getOffsetAfter());
        }
        change = zone.getRules().nextTransition(change.getInstant());
      }
      return next;
    }

    private Instant firstOccurrenceAfter(Instant time) {
      var local = time.atZone(zone).toLocalDateTime();
      while (true) {
        local = cron.after(local);
        Instant next = local.atZone(zone).toInstant();
        // In a repeated hour, the first occurrence may already be past.
        if (next.isAfter(time)) return next;
      }
    }
  }

  /// What ISO 8601 calls a duration: calendar days, months and years, and hours to fractions of a
  /// second.
  record Span(Period days, Duration time) {
    private static final double DAY_MS = 86_400_000;

    /// @param text `PT10S`, `P1DT2H`, `P1Y2M`; a sign in front negates it
    /// @throws DateTimeException if it is not of that form
    static Span of(String text) {
      String stripped = text.strip();
      boolean negative = stripped.startsWith("-");
      String rest = negative || stripped.startsWith("+") ? stripped.substring(1) : stripped;
      int t = rest.indexOf('T');
      String date = t < 0 ? rest : rest.substring(0, t);
      if (t < 0 && date.equals("P")) {
        throw new DateTimeException(
            "Expected a duration such as PT10S or P1D, but it is '%s'".formatted(text));
      }
      Duration time = t < 0 ? Duration.ZERO : Duration.parse("PT" + rest.substring(t + 1));
      Period days = date.equals("P") ? Period.ZERO : Period.parse(date);
      return negative ? new Span(days.negated(), time.negated()) : new Span(days, time);
    }

    ZonedDateTime addTo(ZonedDateTime start, long times) {
      try {
        ZonedDateTime day =
            days.isZero() ? start : start.plus(days.multipliedBy(Math.toIntExact(times)));
        return day.plus(time.multipliedBy(times));
      } catch (ArithmeticException e) {
        throw new DateTimeException("Expected a date, but it is beyond all dates", e);
      }
    }

    /// The approximate length in milliseconds, with months and years of average length.
    @SuppressWarnings("JavaPeriodGetDays") // the months are added separately
    double aboutMs() {
      double length = days.toTotalMonths() * 30.436875 + days.getDays();
      return length * DAY_MS + time.getSeconds() * 1e3 + time.getNano() / 1e6;
    }

    /// The most by which any multiple of the span can differ from the same multiple of [#aboutMs].
    double unevenMs() {
      return days.isZero() ? 0 : 5 * DAY_MS;
    }

    /// Whether the span is negative, or shorter than a timer's resolution of one millisecond.
    boolean isNothing() {
      var start = ZonedDateTime.of(2001, 1, 31, 0, 0, 0, 0, ZoneOffset.UTC);
      return aboutMs() < 1 || !addTo(start, 1).isAfter(start);
    }
  }
}
