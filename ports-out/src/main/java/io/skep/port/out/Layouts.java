package io.skep.port.out;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import java.util.Map;
import java.util.Set;

/// Stores the cluster layout that this broker's replicas follow, and exchanges the brokers'
/// progress during a change. Methods that use the disk block, and fail with a [LogException].
public interface Layouts {

  /// Returns the layout to start with. A broker with a new data directory first waits until it
  /// knows whether it founds a cluster or joins one, in which it may have no replicas yet.
  ///
  /// @param configured the layout to use if this broker founds a cluster
  ClusterLayout await(ClusterLayout configured);

  /// Stores a layout, before replicas follow it. Replicas that it omits become [#dropped].
  void keep(ClusterLayout layout);

  /// Partitions whose files are still to be deleted, also from before a restart.
  Set<Integer> dropped();

  /// Deletes the log of a partition that is dropped and closed.
  void delete(int partitionId);

  /// Publishes this broker's progress to the other brokers.
  void report(LayoutProgress progress);

  /// Returns the progress of all live brokers, including this one, by node ID.
  Map<Integer, LayoutProgress> progress();
}
