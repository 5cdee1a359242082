package io.skep.partition.state;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Recovery;
import org.jspecify.annotations.Nullable;

/// The initial state of a partition's engine, before the first entry of its log.
///
/// @param messagePartitions how many partitions the cluster began with; messages are first
///   distributed over these
/// @param base the value after which its keys and record positions start
/// @param restoredId the ID of the restored backup, if the engine must skip the keys that the
///   cluster may have issued after that backup; otherwise 0
/// @param recovery the last forced recovery of this partition from a lost majority, `null` if there
///   was none
public record PartitionOrigin(
    int partitionId,
    int messagePartitions,
    long base,
    long restoredId,
    @Nullable Recovery recovery) {
  public static PartitionOrigin in(ClusterLayout layout, int partitionId) {
    return new PartitionOrigin(
        partitionId,
        layout.founding().partitions(),
        layout.partition(partitionId).base(),
        layout.skipsKeys() ? layout.founding().backupId() : 0,
        Recovery.forkOf(layout, partitionId) == null ? null : layout.recovery());
  }
}
