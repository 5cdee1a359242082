package io.skep.partition.state;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Recovery;
import org.jspecify.annotations.Nullable;

/// The initial state of a partition's engine, before the first entry of its log.
///
/// @param messagePartitions how many partitions the cluster began with
/// @param base see [io.skep.domain.cluster.layout.PartitionLayout#base]
/// @param restoredId the ID of the backup after whose restore keys jump ahead, 0 if they do not
/// @param recovery the last forced recovery of this partition, `null` if there was none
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
