package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ZonePlacement;
import java.util.List;

/// Which broker holds which partition.
public final class PartitioningKeys {
  private static final String PREFIX = "zeebe.broker.experimental.partitioning.";
  private static final String FIXED_SCHEME = "FIXED";
  private static final String ZONE_SCHEME = "ZONE_AWARE";

  public static final Key<String> SCHEME =
      Key.of(
          PREFIX + "scheme",
          ValueType.choice("ROUND_ROBIN", FIXED_SCHEME, ZONE_SCHEME),
          "ROUND_ROBIN",
          "Whether partitions are distributed over brokers round-robin, as listed in"
              + " `fixed`, or over [zones](../operate/zones.md). Must not change once the broker has data");
  public static final Key<List<Replicas>> FIXED =
      Key.optional(
          PREFIX + "fixed",
          FixedPartitions.TYPE,
          "none",
          "Brokers of each partition, for scheme FIXED. The broker with the highest priority"
              + " is the preferred leader; without priorities, the first broker is");

  public static final List<Key<?>> ALL = List.of(SCHEME, FIXED, ZoneKeys.ZONE, ZoneKeys.ZONES);

  private PartitioningKeys() {}

  /// @throws IllegalArgumentException if what is configured is no distribution
  public static PartitionDistribution distribution(Configuration configuration) {
    return distribution(configuration, configuration.of(BrokerKeys.PARTITIONS_COUNT));
  }

  /// The same for another number of partitions than the configured one.
  public static PartitionDistribution distribution(
      Configuration configuration, int partitionCount) {
    int clusterSize = configuration.of(BrokerKeys.CLUSTER_SIZE);
    int replicationFactor = configuration.of(BrokerKeys.REPLICATION_FACTOR);
    if (isZoneAware(configuration))
      return ZonePlacement.first(configuration.of(ZoneKeys.ZONES), partitionCount);
    return isFixed(configuration)
        ? PartitionDistribution.fixed(
            configuration.of(FIXED, List.of()), clusterSize, partitionCount, replicationFactor)
        : PartitionDistribution.roundRobin(clusterSize, partitionCount, replicationFactor);
  }

  /// The distribution as a broker's data directory records it.
  public static String describe(Configuration configuration) {
    return isFixed(configuration)
        ? FIXED.type().show().apply(configuration.of(FIXED))
        : configuration.of(SCHEME);
  }

  public static boolean isZoneAware(Configuration configuration) {
    return configuration.of(SCHEME).equals(ZONE_SCHEME);
  }

  private static boolean isFixed(Configuration configuration) {
    return configuration.of(SCHEME).equals(FIXED_SCHEME);
  }
}
