package io.skep.domain.time;

/// Pauses between attempts that double up to a limit. The caller does the waiting, so that it can
/// use a simulated clock.
///
/// @param firstMs 1 or more
/// @param longestMs less than 2^62
public record Backoff(long firstMs, long longestMs) {

  /// The pause that follows one of `pauseMs`, in milliseconds.
  public long after(long pauseMs) {
    return Math.min(2 * pauseMs, longestMs);
  }

  /// The pause that follows this many earlier pauses, 0 or more, in milliseconds.
  public long afterPauses(int count) {
    return count < Long.numberOfLeadingZeros(firstMs)
        ? Math.min(firstMs << count, longestMs)
        : longestMs;
  }
}
