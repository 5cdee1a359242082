package io.skep.partition.log;

import io.skep.port.in.PartitionSettings;
import io.skep.port.out.OperatorLog;

/// Stops a replica if a log entry has a different outcome than on the leader that proposed it,
/// unless the operator has configured the broker to accept changed outcomes.
public final class OutcomeGuard {
  /// See [PartitionSettings#acceptChangedOutcomes].
  static final String KEY = "skep.broker.data.acceptChangedOutcomes";

  private final int partitionId;
  private final boolean accepting;
  private final OperatorLog log;
  private long accepted;
  private volatile boolean unstored;

  public OutcomeGuard(int partitionId, PartitionSettings settings, OperatorLog log) {
    this.partitionId = partitionId;
    this.accepting = settings.acceptChangedOutcomes();
    this.log = log;
  }

  /// Checks the digest in an entry against this replica's outcomes.
  ///
  /// @param stamped the entry's stamp, which covers earlier entries or the entry itself
  /// @throws IllegalStateException if an outcome differs, and differences are not accepted
  public void check(long stamped, OutcomeChecks here) {
    long index = here.firstDifference(stamped);
    if (index < 0) return;
    String what =
        "Expected log entry %d of partition %d to have the same result as when it was written, but the result differs on this broker"
            .formatted(index, partitionId);
    if (!accepting) {
      throw new IllegalStateException(
          what
              + ": an expression, a model or a calendar is evaluated differently. The log is intact. Start with the version of"
              + " Skep, the JDK and the JVM options that ran before; or, if another replica is the leader, let this replica"
              + " fetch the partition from it; or, if this is a restored log in which a command was skipped, restore it again with "
              + CommandSkips.KEY
              + "; or, to accept the different result, set "
              + KEY
              + "=true for one start");
    }
    unstored = true;
    // Log only at powers of 2, because one difference can cause thousands more.
    if (Long.bitCount(++accepted) == 1)
      log.warn("%s. Accepted because %s is set (%d so far)".formatted(what, KEY, accepted));
  }

  /// Whether a checkpoint should store the accepted outcomes, so that the next start need not
  /// accept them again.
  public boolean wantsCheckpoint() {
    return unstored;
  }

  /// Records that a checkpoint contains all outcomes that were accepted so far.
  public void checkpoint() {
    unstored = false;
  }
}
