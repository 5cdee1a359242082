package io.skep.simulation;

import io.skep.domain.cluster.layout.ClusterLayout;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A broker's data directory in the scaling simulation. Outlives the process.
final class ScalingDirectory {
  final int nodeId;

  /// By partition id.
  final Map<Integer, Disk> disks = new TreeMap<>();

  /// The logs that are still to be deleted, by partition id.
  final Map<Integer, LogName> dropped = new TreeMap<>();

  /// What the logs follow.
  ClusterLayout layout;

  /// Distinguishes a partition from a deleted one with the same ID.
  record LogName(int partitionId, long base) {
    static LogName in(ClusterLayout layout, int partitionId) {
      return new LogName(partitionId, layout.partition(partitionId).base());
    }

    boolean isIn(ClusterLayout layout) {
      return layout.partition(partitionId) != null && equals(in(layout, partitionId));
    }
  }

  ScalingDirectory(int nodeId, ClusterLayout layout) {
    this.nodeId = nodeId;
    this.layout = layout;
  }

  void keep(ClusterLayout next) {
    for (int id : List.copyOf(disks.keySet())) {
      LogName name = LogName.in(layout, id);
      if (name.isIn(next) && next.holders(id).contains(nodeId)) continue;
      disks.remove(id);
      dropped.put(id, name);
    }
    layout = next;
  }
}
