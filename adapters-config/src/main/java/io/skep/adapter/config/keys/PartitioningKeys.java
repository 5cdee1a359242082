package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import java.util.List;

/// Which broker holds which partition.
public final class PartitioningKeys {
  private static final String PREFIX = "zeebe.broker.experimental.partitioning.";
  private static final String FIXED_SCHEME = "FIXED";

  public static final Key<String> SCHEME =
      Key.of(
          PREFIX + "scheme",
          ValueType.choice("ROUND_ROBIN", FIXED_SCHEME),
          "ROUND_ROBIN",
          "Whether partitions are distributed over brokers round-robin or as listed in"
              + " `fixed`. Must be the same on all brokers, and must not change once the cluster"
              + " has data");
  public static final Key<List<Replicas>> FIXED =
      Key.optional(
          PREFIX + "fixed",
          FixedPartitions.TYPE,
          "none",
          "Brokers of each partition, for scheme FIXED. The broker with the highest priority"
              + " is the preferred leader; without priorities, the first broker is");

  public static final List<Key<?>> ALL = List.of(SCHEME, FIXED);

  private PartitioningKeys() {}

  /// @throws IllegalArgumentException if what is configured is no distribution
  public static PartitionDistribution distribution(Configuration configuration) {
    int clusterSize = configuration.of(BrokerKeys.CLUSTER_SIZE);
    int partitionCount = configuration.of(BrokerKeys.PARTITIONS_COUNT);
    int replicationFactor = configuration.of(BrokerKeys.REPLICATION_FACTOR);
    return isFixed(configuration)
        ? PartitionDistribution.fixed(
            configuration.of(FIXED, List.of()), clusterSize, partitionCount, replicationFactor)
        : PartitionDistribution.roundRobin(clusterSize, partitionCount, replicationFactor);
  }

  public static boolean isFixed(Configuration configuration) {
    return configuration.of(SCHEME).equals(FIXED_SCHEME);
  }
}
