package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.process.job.type.JobLimit;

/// Encodes and sizes the pools of a job limit. A pool is a number of slots, and each activated job
/// takes one. A `maxActive` slot is free again when the activation ends, and a rate slot after the
/// period. A limit has up to two pools for the whole type, and up to two for each group.
///
/// A group consists of the jobs with the same value of the limit's key, and is identified by a hash
/// of that value.
final class Pools {
  /// The group number that stands for the whole job type.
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

  /// The number of slots that a pool has in the whole cluster; 0 if the limit has no such pool.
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
