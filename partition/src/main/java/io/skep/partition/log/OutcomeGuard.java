package io.skep.partition.log;

import io.skep.port.in.PartitionSettings;
import io.skep.port.out.OperatorLog;

/// Stops a partition where an entry does something else than it did where it was proposed, unless
/// the operator accepts that.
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
  /// @param stamped what an entry says of earlier ones, or of itself
  /// @throws IllegalStateException if one of them did something else here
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
              + " fetch the partition from it; or, to accept the different result, set "
              + KEY
              + "=true for one start");
    }
    unstored = true;
    // What follows from the first may be thousands.
    if (Long.bitCount(++accepted) == 1)
      log.warn("%s. Accepted because %s is set (%d so far)".formatted(what, KEY, accepted));
  }

  /// Whether a checkpoint should hold what was accepted, so that the next start need not accept it
  /// again.
  public boolean wantsCheckpoint() {
    return unstored;
  }

  /// A checkpoint holds all that was accepted so far.
  public void checkpoint() {
    unstored = false;
  }
}
