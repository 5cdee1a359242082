package io.skep.domain.engine.process.job.quota;

import java.util.List;

/// Partition 1's record of the partitions that hold shares of one job type's limit. Times are as in
/// [Share].
///
/// @param awaited the partitions that have not reported since the limit was set; nothing is granted
///   meanwhile
/// @param awaitedUntilMs when partition 1 stops waiting for them
public record Ledger(List<Holder> holders, List<Integer> awaited, long awaitedUntilMs) {
  static final Ledger EMPTY = new Ledger(List.of(), List.of(), 0);

  /// A partition that holds or wants slots.
  ///
  /// @param holdMs see [ShareLease#holdMs]
  /// @param grants the number of grants sent since its last report
  /// @param lapseAtMs 0 unless the partition is silent. A silent partition gets no grants, and
  ///   loses its shares at this time
  public record Holder(int partitionId, long heardAtMs, long holdMs, int grants, long lapseAtMs) {
    boolean isSilent() {
      return lapseAtMs != 0;
    }

    long dueAtMs() {
      return isSilent() ? lapseAtMs : heardAtMs + Quotas.LEASE_MS;
    }
  }

  long dueAtMs() {
    long dueAtMs = awaited.isEmpty() ? Long.MAX_VALUE : awaitedUntilMs;
    for (Holder holder : holders) dueAtMs = Math.min(dueAtMs, holder.dueAtMs());
    return dueAtMs;
  }
}
