package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.Event;

/// The bookkeeping of limits, which has no name in the record stream.
public sealed interface QuotaEvent extends Event {
  @Override
  default long key() {
    return -1;
  }

  /// A limit counts a job from now on.
  record JobTagged(long jobKey, LimitTag tag) implements QuotaEvent {}

  /// This partition has that share of a pool.
  record ShareChanged(String queue, Share share) implements QuotaEvent {}

  /// This partition has no share of a pool, and wants none.
  record ShareDropped(String queue, long pool) implements QuotaEvent {}

  /// This partition stands so with partition 1.
  record HoldingChanged(String queue, ShareLease holding) implements QuotaEvent {}

  /// A pool is divided so. One without claims is not kept.
  record AccountChanged(String queue, Account account) implements QuotaEvent {}

  /// Partition 1 knows that of the others.
  record LedgerChanged(String queue, Ledger ledger) implements QuotaEvent {}
}
