package io.skep.simulation;

import io.skep.domain.cluster.layout.ChangeRequest;
import java.util.List;
import java.util.stream.IntStream;

/// What a cluster begins with, or is scaled to.
///
/// @param brokers node ids; from 0 without gaps for a new cluster
record ScalingSize(List<Integer> brokers, int partitions, int replicas) {
  static ScalingSize of(int brokers, int partitions, int replicas) {
    return new ScalingSize(IntStream.range(0, brokers).boxed().toList(), partitions, replicas);
  }

  ChangeRequest request() {
    return new ChangeRequest(brokers, List.of(), List.of(), partitions, replicas);
  }
}
