package io.skep.domain.engine.admin.scale;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Event;

/// Events that change a partition's view of the cluster's size. Keys are -1.
public sealed interface ScaleEvent extends Event {

  record LayoutReplaced(long key, ClusterLayout layout) implements ScaleEvent {}

  /// The partition count has changed. Messages to and from removed partitions are dropped.
  record PartitionCountSet(long key, int count) implements ScaleEvent {}

  /// The partition is about to be removed from the cluster.
  ///
  /// @param unflushed how many partitions may still send it something that needs an answer
  record PartitionRetired(long key, int unflushed) implements ScaleEvent {}
}
