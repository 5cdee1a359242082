package io.skep.domain.cluster.layout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The last forced recovery of a cluster, which begins a new history of every partition. See ADR
/// 80.
///
/// @param id of its [RecoveryOrder]
/// @param superseded the IDs of all earlier recoveries, also of those that were only ordered
/// @param activePartitions how many partitions had all definitions, from 1 on
/// @param forks one for each partition that the cluster had then, in the order of their IDs
public record Recovery(long id, List<Long> superseded, int activePartitions, List<Fork> forks) {
  /// Where the log of a partition continues. Up to this entry, the old and the new history are the
  /// same; the removed brokers may have other entries after it.
  ///
  /// @param base see [PartitionLayout#base]
  /// @param lastTerm of the last entry of the longest surviving log
  /// @param lastIndex of that entry
  /// @param term of the entry after it. Only a replica that has reached this term may be elected
  /// @param members the node IDs of the surviving replicas
  public record Fork(long base, long lastTerm, long lastIndex, long term, List<Integer> members) {}

  /// The ID of a layout's recovery; 0 if there is no layout or no recovery.
  public static long idOf(@Nullable ClusterLayout layout) {
    return layout == null || layout.recovery() == null ? 0 : layout.recovery().id();
  }

  /// Whether a layout comes from a recovery of the history that has the given recovery ID.
  public static boolean supersedes(ClusterLayout layout, long recoveryId) {
    Recovery recovery = layout.recovery();
    return recovery != null && (recoveryId == 0 || recovery.superseded.contains(recoveryId));
  }

  /// The fork of a partition; `null` if it was added after the layout's recovery, or there was
  /// none.
  public static @Nullable Fork forkOf(@Nullable ClusterLayout layout, int partitionId) {
    if (layout == null) return null;
    Recovery recovery = layout.recovery();
    PartitionLayout partition = layout.partition(partitionId);
    if (recovery == null || partition == null || partitionId > recovery.forks.size()) return null;
    Fork fork = recovery.forks.get(partitionId - 1);
    return fork.base == partition.base() ? fork : null;
  }
}
