package io.skep.domain.engine.process.deployment.rollout;

/// The instances that have started with one share and condition. Within a period, both versions
/// start at the same times, so an outage hits them equally.
///
/// @param key the same on all partitions, and whenever a rollout returns to these terms
/// @param sinceMs when this partition began to count it, in epoch milliseconds
public record GuardPeriod(long key, long sinceMs) {
  private static final int SHARE_BITS = 16;

  /// The key for instances that started with
  /// [io.skep.domain.engine.Replayed#GUARD_WITHOUT_COMPARISON], when only the candidate was
  /// counted. It has a share above 100 %.
  static final long UNCOMPARED = Rollout.ALL + 1;

  static long keyOf(Rollout rollout) {
    return (long) rollout.condition().hashCode() << SHARE_BITS | rollout.share();
  }

  static int shareOf(long key) {
    return (int) (key & ((1 << SHARE_BITS) - 1));
  }
}
