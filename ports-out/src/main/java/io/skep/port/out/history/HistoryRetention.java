package io.skep.port.out.history;

import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/// Tells a partition's leader what the history need not keep any more. The leader puts that into
/// the log, so that all replicas drop the same rows at the same position.
public interface HistoryRetention {
  /// Looks at a partition's history. Returns at once. If rows go to another store, it completes
  /// once they are there, however long that takes.
  ///
  /// @param position of the last expiry in the log: nothing is due until the history has it
  /// @param nowMs the partition's time, epoch milliseconds
  /// @return fails with [HistoryException] if the history cannot be read
  CompletionStage<Due> due(int partitionId, long position, long nowMs);

  /// How many partitions share this broker's time for looks.
  default int partitionCount() {
    return 1;
  }

  /// Gives some of the history of a partition that is being removed to where it stays: PostgreSQL
  /// if there is one, else the heir. Blocks, for some seconds as a rule.
  ///
  /// @param position of the last expiry in the log, which the history has to have
  /// @param maxBytes of what the heir takes at once
  /// @return what has arrived and is to be dropped before the next call; empty if nothing is left
  /// @throws IOException if it is to be tried again; the message says what it waits for
  Expiry handOver(int partitionId, long position, int maxBytes, Heir heir) throws IOException;

  /// The partition that keeps the history of a removed one.
  @FunctionalInterface
  interface Heir {
    /// Returns once the command is committed there.
    void adopt(HistoryCommand.AdoptHistory rows) throws IOException;
  }

  /// What a look has found.
  ///
  /// @param expiry may be empty
  /// @param isMore whether another look should follow at once
  /// @param tookMs how long the look has kept a processor busy
  /// @param segmentBeforeMs the cut of a segment to close, see
  ///   [HistoryCommand.CloseHistorySegment]; 0 if none is due
  record Due(Expiry expiry, boolean isMore, long tookMs, long segmentBeforeMs) {
    /// One without a segment.
    public Due(Expiry expiry, boolean isMore, long tookMs) {
      this(expiry, isMore, tookMs, 0);
    }
  }
}
