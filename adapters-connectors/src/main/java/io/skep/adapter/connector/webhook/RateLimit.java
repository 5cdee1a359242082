package io.skep.adapter.connector.webhook;

/// A token bucket that begins full. Thread-safe.
final class RateLimit {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final long stepNanos;
  private final long burstNanos;
  private boolean isUsed;

  /// When the bucket is full again.
  private long fullAtNanos;

  private RateLimit(long stepNanos, int burst) {
    this.stepNanos = stepNanos;
    this.burstNanos = stepNanos * burst;
  }

  /// Lets so many pass each second, and as many at once.
  static RateLimit perSecond(int count) {
    return new RateLimit(SECOND_NANOS / count, count);
  }

  static RateLimit oneEach(long nanos) {
    return new RateLimit(nanos, 1);
  }

  /// Takes a token, and tells whether there was one.
  synchronized boolean tryTake(long nowNanos) {
    long owedNanos = (isUsed ? Math.max(0, fullAtNanos - nowNanos) : 0) + stepNanos;
    if (owedNanos > burstNanos) return false;
    isUsed = true;
    fullAtNanos = nowNanos + owedNanos;
    return true;
  }
}
