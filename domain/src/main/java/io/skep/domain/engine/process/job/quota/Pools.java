package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.process.job.type.JobLimit;

/// A pool is a number of slots, each of which one job takes when it is handed out. A slot of
/// `maxActive` is free again when its worker no longer has the job, one of a rate after the period.
/// A limit has up to two pools for the whole type, and up to two for each group.
///
/// A group is the jobs with one value of the limit's key, named by a hash of that value.
final class Pools {
  /// In place of a group.
  static final long TYPE = 0;

  static final long MOST_GROUP = Long.MAX_VALUE >>> 1;

  private Pools() {}

  static long ofActive(long group) {
    return group << 1;
  }

  static long ofRate(long group) {
    return group << 1 | 1;
  }

  static boolean isRate(long pool) {
    return (pool & 1) == 1;
  }

  static long groupOf(long pool) {
    return pool >>> 1;
  }

  /// How many slots it has in the whole cluster; 0 if the limit has no such pool.
  static int capacity(long pool, JobLimit limit) {
    if (groupOf(pool) == TYPE) return isRate(pool) ? limit.rate() : limit.maxActive();
    return isRate(pool) ? limit.ratePerKey() : limit.maxActivePerKey();
  }

  /// The pools that a limit has for a group, or for [#TYPE].
  static long[] of(long group, JobLimit limit) {
    boolean hasActive = capacity(ofActive(group), limit) > 0;
    boolean hasRate = capacity(ofRate(group), limit) > 0;
    if (hasActive)
      return hasRate ? new long[] {ofActive(group), ofRate(group)} : new long[] {ofActive(group)};
    return hasRate ? new long[] {ofRate(group)} : new long[0];
  }
}
