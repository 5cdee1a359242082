package io.skep.domain.engine.process.job.quota;

import java.util.List;

/// What partition 1 knows of the partitions that hold shares of one type. Times are as in [Share].
///
/// @param awaited those that have not reported since the limit was set; nothing is granted
///   meanwhile
/// @param awaitedUntilMs when it goes on without them
public record Ledger(List<Holder> holders, List<Integer> awaited, long awaitedUntilMs) {
  static final Ledger EMPTY = new Ledger(List.of(), List.of(), 0);

  /// A partition that holds or wants slots.
  ///
  /// @param holdMs see [ShareLease#holdMs]
  /// @param grants sent since it was heard
  /// @param lapseAtMs 0 unless it is silent: then it gets nothing, and loses its shares at that
  ///   time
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
