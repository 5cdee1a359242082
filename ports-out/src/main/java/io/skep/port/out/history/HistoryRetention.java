package io.skep.port.out.history;

import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;

/// Finds the expired parts of a partition's history for its leader. The leader writes the result to
/// the log, so that all replicas drop the same rows at the same position.
public interface HistoryRetention {
  /// Checks a partition's history for expired rows. Does not block. If rows move to another store,
  /// the stage completes once they are there, however long that takes.
  ///
  /// @param position of the last expiry in the log: nothing is due until the history has it
  /// @param nowMs the partition's time, epoch milliseconds
  /// @return fails with [HistoryException] if the history cannot be read
  CompletionStage<Due> due(int partitionId, long position, long nowMs);

  /// Like [#due(int, long, long)], for a store that may be configured to follow the controlled
  /// clock.
  ///
  /// @param byControlledClock maps a retention period in milliseconds to the time before which
  ///   items are older than that period by the controlled clock, in epoch milliseconds
  default CompletionStage<Due> due(
      int partitionId, long position, long nowMs, LongUnaryOperator byControlledClock) {
    return due(partitionId, position, nowMs);
  }

  /// How many partitions share this broker's time budget for these checks.
  default int partitionCount() {
    return 1;
  }

  /// Moves a part of the history of a partition that is being removed: to PostgreSQL if that is
  /// configured, and otherwise to the heir. Blocks, usually for a few seconds.
  ///
  /// @param position of the last expiry in the log, which the history must contain
  /// @param maxBytes the most that the heir receives at once
  /// @return the rows that were moved, and must be dropped before the next call; empty if nothing
  ///   is left
  /// @throws IOException if the call should be retried; the message says what it waits for
  Expiry handOver(int partitionId, long position, int maxBytes, Heir heir) throws IOException;

  /// The partition that keeps the history of a removed one.
  @FunctionalInterface
  interface Heir {
    /// Sends rows to the heir, and returns once the command is committed there.
    void adopt(HistoryCommand.AdoptHistory rows) throws IOException;
  }

  /// The result of one check.
  ///
  /// @param expiry may be empty
  /// @param isMore whether another check should follow immediately
  /// @param tookMs how long the check has kept a processor busy
  /// @param segmentBeforeMs the cutoff time of a segment to close, see
  ///   [HistoryCommand.CloseHistorySegment]; 0 if none is due
  record Due(Expiry expiry, boolean isMore, long tookMs, long segmentBeforeMs) {
    /// Creates a result without a segment to close.
    public Due(Expiry expiry, boolean isMore, long tookMs) {
      this(expiry, isMore, tookMs, 0);
    }
  }
}
