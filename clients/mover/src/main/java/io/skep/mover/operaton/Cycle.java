package io.skep.mover.operaton;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A timer's cycle with a number of repetitions, such as `R4/PT1H`.
///
/// The engine does not count repetitions. Their times are fixed when the waiting begins, and each
/// new job is for the first of them that has not passed.
///
/// @param first the time of the first repetition; `null` if that is one interval after the
///   beginning
record Cycle(int repetitions, @Nullable Instant first, Period days, Duration time) {
  private static final Pattern FORM =
      Pattern.compile("R(\\d{1,9})/(?:(\\d[^/]*)/)?P([^T/]*)(T[^/]+)?");

  /// The tolerance: the engine truncates the start to whole seconds, and the data from which the
  /// start is derived was created a moment apart.
  private static final Duration BLUR = Duration.ofSeconds(2);

  /// `null` for a cycle without a number, such as `R/PT1H` or a cron expression.
  static @Nullable Cycle of(String text) {
    Matcher parts = FORM.matcher(text.strip());
    if (!parts.matches()) return null;
    try {
      return new Cycle(
          Integer.parseInt(parts.group(1)),
          parts.group(2) == null ? null : instant(parts.group(2)),
          parts.group(3).isEmpty() ? Period.ZERO : Period.parse("P" + parts.group(3)),
          parts.group(4) == null ? Duration.ZERO : Duration.parse("P" + parts.group(4)));
    } catch (DateTimeException _) {
      return null;
    }
  }

  /// How often a timer is still to fire, 1 or more.
  ///
  /// @param began when the waiting for it began
  /// @param jobCreated when the job for its next repetition was made
  int left(Instant began, Instant jobCreated) {
    Instant origin = first == null ? began : first;
    int offset = first == null ? 1 : 0;
    Duration half = Duration.between(origin, after(origin, 1)).dividedBy(2);
    Duration blur = first != null ? Duration.ZERO : half.compareTo(BLUR) < 0 ? half : BLUR;
    int passed = 0;
    for (int most = repetitions - 1; passed < most; ) {
      int middle = (passed + most + 1) >>> 1;
      if (after(origin, middle - 1 + offset).isAfter(jobCreated.plus(blur))) most = middle - 1;
      else passed = middle;
    }
    return Math.max(1, repetitions - passed);
  }

  private Instant after(Instant origin, int intervals) {
    try {
      return origin
          .atOffset(ZoneOffset.UTC)
          .plus(days.multipliedBy(intervals))
          .plus(time.multipliedBy(intervals))
          .toInstant();
    } catch (DateTimeException | ArithmeticException _) {
      return Instant.MAX;
    }
  }

  private static Instant instant(String text) {
    return text.matches(".*T.*[Z+-].*")
        ? OffsetDateTime.parse(text).toInstant()
        : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
  }
}
