package io.skep.port.out;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import java.util.Map;
import java.util.Set;

/// The layout that this broker's replicas follow, on its disk, and how far brokers are with a
/// change. What goes to the disk waits for it, and fails with a [LogException].
public interface Layouts {

  /// The layout to begin with. A broker with a new data directory first waits to hear whether it
  /// founds a cluster or has come to one, in which it may have no part yet.
  ///
  /// @param configured the one of a cluster that it founds
  ClusterLayout await(ClusterLayout configured);

  /// Stores a layout, before replicas follow it. Those that have no place in it are [#dropped].
  void keep(ClusterLayout layout);

  /// Partitions whose files are still to be deleted, also from before a restart.
  Set<Integer> dropped();

  /// Deletes the log of a partition that is dropped and closed.
  void delete(int partitionId);

  /// Tells the others how far this broker is.
  void report(LayoutProgress progress);

  /// How far the brokers are that are alive, this one included, by node id.
  Map<Integer, LayoutProgress> progress();
}
