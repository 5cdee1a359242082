package io.skep.policy.rate;

/// A token bucket for rate limits, which starts full. Thread-safe. Times come from a monotonic
/// clock.
public final class TokenBucket {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final long stepNanos;
  private final long burstNanos;
  private boolean isUsed;

  /// When the bucket is full again.
  private long fullAtNanos;

  private TokenBucket(long stepNanos, long burstNanos) {
    this.stepNanos = stepNanos;
    this.burstNanos = burstNanos;
  }

  /// Creates a bucket that gains `count` tokens per second, 1 or more, and holds as many.
  public static TokenBucket perSecond(int count) {
    return perSecond(count, SECOND_NANOS / count * count);
  }

  /// Creates a bucket that gains `count` tokens per second, 1 or more, and holds as many as it
  /// gains in `burstNanos`.
  public static TokenBucket perSecond(int count, long burstNanos) {
    return new TokenBucket(SECOND_NANOS / count, burstNanos);
  }

  /// Creates a bucket that holds one token, and regains it after `nanos`.
  public static TokenBucket oneEach(long nanos) {
    return new TokenBucket(nanos, nanos);
  }

  /// Returns the number of whole tokens in the bucket.
  public synchronized long tokens(long nowNanos) {
    return (burstNanos - nanosUntilFull(nowNanos)) / stepNanos;
  }

  /// Takes a token, and returns whether there was one.
  public synchronized boolean tryTake(long nowNanos) {
    if (tokens(nowNanos) == 0) return false;
    fullAtNanos = nowNanos + nanosUntilFull(nowNanos) + stepNanos;
    isUsed = true;
    return true;
  }

  private long nanosUntilFull(long nowNanos) {
    return isUsed ? Math.max(0, fullAtNanos - nowNanos) : 0;
  }
}
