package io.skep.domain.search;

import io.skep.domain.encoding.Numbered;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// A period in which instances ran that the history does not have. Statistics that overlap it may
/// be too low.
///
/// @param fromMs inclusive, in epoch milliseconds; 0 if the period reaches back to the beginning
/// @param toMs inclusive, in epoch milliseconds
public record HistoryLoss(Cause cause, long fromMs, long toMs) {

  /// Why instances are missing.
  public enum Cause implements Numbered {
    /// They have exceeded an age or size limit.
    RETENTION(1),
    /// A user has deleted or erased them.
    DELETION(2),
    /// See [HistoryGap].
    GAP(3);

    private final int number;

    Cause(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// Whether this overlaps a period in epoch milliseconds, whose end is not included.
  public boolean overlaps(long startMs, long endMs) {
    return startMs <= toMs && endMs > fromMs;
  }

  /// Joins the overlapping periods of each cause, and sorts them by cause and time.
  public static List<HistoryLoss> joined(Collection<HistoryLoss> losses) {
    var sorted = new ArrayList<>(losses);
    sorted.sort(Comparator.comparing(HistoryLoss::cause).thenComparingLong(HistoryLoss::fromMs));
    var joined = new ArrayList<HistoryLoss>();
    for (HistoryLoss next : sorted) {
      HistoryLoss last = joined.isEmpty() ? null : joined.getLast();
      if (last == null || last.cause != next.cause || last.toMs < next.fromMs) joined.add(next);
      else if (last.toMs < next.toMs)
        joined.set(joined.size() - 1, new HistoryLoss(last.cause, last.fromMs, next.toMs));
    }
    return List.copyOf(joined);
  }
}
