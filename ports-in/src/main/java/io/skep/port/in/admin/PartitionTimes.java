package io.skep.port.in.admin;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/// Lets an operator repair partitions whose time a wrong clock has moved ahead.
public interface PartitionTimes {
  /// Sets the time of partitions back to their leaders' clocks. Safe to repeat.
  ///
  /// @param partitionId empty for all partitions
  /// @return in the order of the partitions. Fails with [IllegalArgumentException] if there is no
  ///   such partition, and with [ClusterClock.UnreachableException] if a partition does not answer
  ///   or the cluster is being upgraded
  CompletionStage<List<Reset>> reset(OptionalInt partitionId);

  /// A partition's time before and after the reset, epoch milliseconds.
  record Reset(int partitionId, long beforeMs, long nowMs) {}
}
