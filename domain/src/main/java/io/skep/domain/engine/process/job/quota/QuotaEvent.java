package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.Event;

/// The internal bookkeeping events of job limits, which have no name in the record stream.
public sealed interface QuotaEvent extends Event {
  @Override
  default long key() {
    return -1;
  }

  /// A limit counts a job from now on.
  record JobTagged(long jobKey, LimitTag tag) implements QuotaEvent {}

  /// This partition's share of a pool was created or changed.
  record ShareChanged(String queue, Share share) implements QuotaEvent {}

  /// This partition has no share of a pool, and wants none.
  record ShareDropped(String queue, long pool) implements QuotaEvent {}

  /// This partition's lease from partition 1 has changed.
  record HoldingChanged(String queue, ShareLease holding) implements QuotaEvent {}

  /// The division of a pool has changed. An account without claims is removed.
  record AccountChanged(String queue, Account account) implements QuotaEvent {}

  /// Partition 1's record of the partitions that hold shares has changed.
  record LedgerChanged(String queue, Ledger ledger) implements QuotaEvent {}
}
