package io.skep.adapter.raft.log;

/// Whether something that is done again and again is quick enough for an event loop, which has
/// connections to look after. Judged by the mean of the last times, whoever did it.
final class Pace {
  private static final long QUICK_NANOS = 2_000_000;

  /// So many of the last times make up the mean, more or less.
  private static final int LAST = 8;

  /// What took very long counts as no more than this, or it would be remembered for too long.
  private static final long MOST_NANOS = 10 * QUICK_NANOS;

  private volatile long meanNanos;

  /// It was done once more. By one thread at a time.
  void took(long nanos) {
    long mean = meanNanos;
    meanNanos = mean + (Math.min(nanos, MOST_NANOS) - mean) / LAST;
  }

  boolean isQuick() {
    return meanNanos <= QUICK_NANOS;
  }
}
