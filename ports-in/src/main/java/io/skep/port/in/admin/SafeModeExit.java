package io.skep.port.in.admin;

import java.util.concurrent.CompletionStage;

/// Lets an operator end safe mode.
public interface SafeModeExit {
  /// Ends safe mode on all partitions. Earlier exits of a broker then no longer count, even if that
  /// broker is down now. Safe to repeat.
  ///
  /// @return fails with [ClusterClock.UnreachableException] if a partition does not answer, its
  ///   leader is configured for safe mode, or the cluster is being upgraded. Safe mode has then
  ///   ended on the other partitions
  CompletionStage<Void> end();
}
