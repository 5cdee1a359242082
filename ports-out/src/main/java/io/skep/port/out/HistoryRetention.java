package io.skep.port.out;

import io.skep.domain.engine.history.Expiry;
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

  /// What a look has found.
  ///
  /// @param expiry may be empty
  /// @param isMore whether another look should follow at once
  /// @param tookMs how long the look has kept a processor busy
  record Due(Expiry expiry, boolean isMore, long tookMs) {}
}
