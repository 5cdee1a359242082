package io.skep.domain.engine.process.job.quota;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.SortedPairs;
import io.skep.domain.engine.process.job.type.JobLimit;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// This partition's state for the limit of one job type: its shares and lease, and on partition 1
/// also the accounts of all partitions. Only [QuotaTable] changes it.
final class Quota {
  final String queue;
  JobLimit limit;
  long revision;
  long epoch;
  TaggedJobs jobs = new TaggedJobs();
  ShareLease holding = new ShareLease();
  final TreeMap<Long, Share> shares = new TreeMap<>();

  /// Pools whose share [Share#needsReport].
  final TreeSet<Long> unreported = new TreeSet<>();

  /// Times and pools of the shares that are to be reviewed.
  final SortedPairs due = new SortedPairs();

  /// Empty except on partition 1.
  Ledger ledger = Ledger.EMPTY;

  final TreeMap<Long, Account> accounts = new TreeMap<>();

  Quota(String queue, JobLimit limit, long revision, long epoch) {
    this.queue = queue;
    this.limit = limit;
    this.revision = revision;
    this.epoch = epoch;
  }

  /// Replaces the share of a pool.
  ///
  /// @param share `null` to remove it
  /// @return the previous share
  @Nullable Share put(long pool, @Nullable Share share) {
    Share before = share == null ? shares.remove(pool) : shares.put(pool, share);
    if (before != null && before.dueAtMs != 0) due.remove(before.dueAtMs, pool);
    if (share != null && share.dueAtMs != 0) due.add(share.dueAtMs, pool);
    if (share != null && share.needsReport()) unreported.add(pool);
    else unreported.remove(pool);
    return before;
  }

  Account account(long pool) {
    Account account = accounts.get(pool);
    return account == null ? new Account(pool, List.of()) : account;
  }

  void put(Account account) {
    if (account.claims().isEmpty()) accounts.remove(account.pool());
    else accounts.put(account.pool(), account);
  }

  boolean isBlocked(long pool) {
    Share share = shares.get(pool);
    return share != null && share.isBlocked;
  }

  /// Whether a worker has found the limit of the whole type reached.
  boolean isBlocked() {
    return isBlocked(Pools.ofActive(Pools.TYPE)) || isBlocked(Pools.ofRate(Pools.TYPE));
  }

  /// When there is something to review; [Long#MAX_VALUE] if never.
  long dueAtMs() {
    long dueAtMs =
        Math.min(Math.min(holding.dueAtMs(), ledger.dueAtMs()), due.lowestMajor(Long.MAX_VALUE));
    return Math.max(dueAtMs, holding.postponedToMs);
  }

  void write(StateWriter out) {
    out.write(holding).writeInt(shares.size());
    shares.values().forEach(out::write);
    RecordForm.of(Ledger.class).write(ledger, out);
    out.writeInt(accounts.size());
    for (Account account : accounts.values()) RecordForm.of(Account.class).write(account, out);
  }

  void read(StateReader in) {
    holding = in.read(new ShareLease());
    for (int i = in.readCount(); i > 0; i--) {
      Share share = in.read(new Share());
      put(share.pool, share);
    }
    ledger = RecordForm.of(Ledger.class).read(in);
    for (int i = in.readCount(); i > 0; i--) put(RecordForm.of(Account.class).read(in));
  }
}
