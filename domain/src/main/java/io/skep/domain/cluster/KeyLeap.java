package io.skep.domain.cluster;

/// Computes where the counters of keys and positions continue after a restore or on a new disk, so
/// that no key is reused.
///
/// It is unknown how far the lost cluster had counted, or another cluster that was restored from
/// the same backup. So the counter is derived from the clock, which runs faster than a partition
/// counts.
public final class KeyLeap {
  /// 2025-01-01T00:00:00Z, before the first cluster.
  private static final long EPOCH_MS = 1_735_689_600_000L;

  /// A million a second. The 51 bits of a counter last until 2092.
  private static final long PER_MS = 1_024;

  /// Leaves 2^46 keys to a cluster whose clock is far ahead.
  private static final long MOST_MS = ((1L << 51) - (1L << 46)) / PER_MS;

  /// The leap of a cluster whose clock is behind.
  private static final long WITHOUT_CLOCK = 1L << 36;

  private KeyLeap() {}

  /// Returns a counter value that is higher than any used so far.
  ///
  /// @param used the highest that is known to be used, 0 or more
  /// @param nowMs epoch milliseconds
  public static long behind(long used, long nowMs) {
    long byClock = Math.clamp(nowMs - EPOCH_MS, 0, MOST_MS) * PER_MS;
    return byClock > used ? byClock : used + WITHOUT_CLOCK;
  }
}
