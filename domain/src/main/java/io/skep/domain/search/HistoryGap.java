package io.skep.domain.search;

/// A stretch of a partition's log that no replica has in its history. What began and ended within
/// it is not found; of what was still running at its end, only that state is known. A turn with an
/// event that a bug keeps from being indexed is recorded as a gap too.
///
/// @param after position of the last record before the gap, 0 if it reaches back to the beginning
/// @param upTo position of the last record in the gap
/// @param fromMs time of the last record before the gap, epoch milliseconds; 0 if there is none
/// @param toMs time of the last record in the gap, epoch milliseconds
public record HistoryGap(long after, long upTo, long fromMs, long toMs) {

  /// Whether something may be missing between two times, epoch milliseconds, both included.
  public boolean overlaps(long startMs, long endMs) {
    return startMs <= toMs && endMs >= fromMs;
  }
}
