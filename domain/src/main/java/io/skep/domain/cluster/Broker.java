package io.skep.domain.cluster;

import java.util.Comparator;
import java.util.List;

/// A broker as the cluster knows it.
///
/// @param nodeId unique in the cluster
/// @param commandApi where gateways and other brokers send commands
/// @param version of the program it runs
/// @param partitions one state for each replica; are put into the order of their ids
public record Broker(
    int nodeId, Address commandApi, String version, List<PartitionState> partitions) {

  public Broker {
    if (!isSorted(partitions))
      partitions =
          partitions.stream().sorted(Comparator.comparingInt(PartitionState::partitionId)).toList();
  }

  private static boolean isSorted(List<PartitionState> states) {
    for (int i = 1; i < states.size(); i++)
      if (states.get(i - 1).partitionId() > states.get(i).partitionId()) return false;
    return true;
  }

  /// Its replica of a partition, `null` if it reports none. A binary search, because every request
  /// asks all brokers for the leader.
  PartitionState stateOf(int partitionId) {
    int low = 0;
    int high = partitions.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      PartitionState state = partitions.get(middle);
      if (state.partitionId() == partitionId) return state;
      if (state.partitionId() < partitionId) low = middle + 1;
      else high = middle - 1;
    }
    return null;
  }
}
