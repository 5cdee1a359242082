package io.skep.domain.search;

import io.skep.domain.view.field.Field;
import java.util.ArrayList;
import java.util.List;

/// Turns a [Tally] into a histogram by also grouping items by a date or a duration. A bin is
/// identified by its lowest value. Bins are the same in every database, so their counts add up.
public sealed interface Bins {
  /// Bins of equal width over a date. The tally's condition has to leave out earlier dates.
  ///
  /// @param fromMs where the first begins, epoch milliseconds
  /// @param widthMs 1 or more
  record OfDate(Field date, long fromMs, long widthMs) implements Bins {
    public OfDate {
      if (widthMs < 1)
        throw new IllegalArgumentException("Expected bins of 1 ms or more, but got " + widthMs);
    }
  }

  /// One bin for a whole group, identified by its earliest or latest date. Each database has its
  /// own bin, or several, so the caller takes the lowest or highest of a group's bins, and adds
  /// their counts.
  record OfExtreme(Field date, boolean isLatest) implements Bins {}

  /// Bins over the duration between two dates, which get wider for longer durations. They begin at
  /// round decimal numbers, so that a one-minute timer is reported as one minute. An end before the
  /// start counts as 0.
  ///
  /// Members of all versions must use the same bins, so different bins need a new kind.
  record OfDuration(Field start, Field end) implements Bins {
    /// A bin is at most this many thousandths of its lowest value wide, or has one value alone.
    public static final int WIDTH_PER_MILLE = 25;

    /// Rising. The last one also takes what is longer, which is over 30,000 years.
    public static final List<Range> RANGES = ranges();

    /// Durations below a bound, and not below that of the range before, have bins of one width.
    public record Range(long belowMs, long widthMs) {}

    private static List<Range> ranges() {
      var ranges = new ArrayList<>(List.of(new Range(100, 1)));
      for (long unit = 1; unit <= 1_000_000_000_000L; unit *= 10) {
        ranges.add(new Range(200 * unit, 2 * unit));
        ranges.add(new Range(500 * unit, 5 * unit));
        ranges.add(new Range(1_000 * unit, 10 * unit));
      }
      return List.copyOf(ranges);
    }
  }
}
