package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import java.util.List;

/// The placement of one partition, with what a broker needs to create a replica of it.
///
/// @param base its keys and positions start after this value: 0, or more than any that a deleted
///   partition with the same ID has used
/// @param logId the ID of its log if it was restored from a backup, else empty
public record PartitionLayout(int partitionId, List<Replica> members, long base, String logId) {

  public Replicas replicas() {
    return new Replicas(partitionId, members);
  }

  PartitionLayout with(List<Replica> others) {
    return new PartitionLayout(partitionId, others, base, logId);
  }
}
