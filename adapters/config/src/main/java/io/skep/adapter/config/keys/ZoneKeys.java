package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.Zones;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The zones of a cluster, and the one that this broker is in.
public final class ZoneKeys {
  public static final Key<String> ZONE =
      Key.optional(
          "camunda.cluster.zone",
          ValueType.name(),
          "none",
          "The [zone](../operate/zones.md) of this broker, for scheme ZONE_AWARE. nodeId then"
              + " counts from 0 in each zone");
  public static final Key<Zones> ZONES =
      Key.optional(
          "camunda.cluster.partitioning.zone-aware.zones",
          ZoneList.TYPE,
          "none",
          "The zones with which a cluster is created or restored, for scheme ZONE_AWARE. Must be"
              + " the same on all brokers. clusterSize and replicationFactor must be the sums of"
              + " their brokers and replicas");

  private ZoneKeys() {}

  /// The node ID of this broker, which is unique also in a cluster with zones.
  public static int nodeId(Configuration configuration) {
    int index = configuration.of(BrokerKeys.NODE_ID);
    String zone = configuration.of(ZONE);
    return zone == null ? index : new BrokerId(zone, index).nodeId();
  }

  /// Finds the values that do not go together with the zones or their absence.
  public static List<String> problems(Configuration configuration) {
    boolean isZoned = PartitioningKeys.isZoneAware(configuration);
    for (Key<?> key : List.of(ZONE, ZONES)) {
      if (configuration.isSet(key) == isZoned) continue;
      return List.of(
          isZoned
              ? "Set %s for the scheme ZONE_AWARE (%s)"
                  .formatted(key.name(), configuration.source(PartitioningKeys.SCHEME))
              : "camunda.cluster.partitioning.scheme must be ZONE_AWARE, because %s is set, but it is %s (%s)"
                  .formatted(
                      key.name(),
                      configuration.of(PartitioningKeys.SCHEME),
                      configuration.source(key)));
    }
    return isZoned ? problemsOfZones(configuration) : List.of();
  }

  private static List<String> problemsOfZones(Configuration configuration) {
    Zones zones = configuration.of(ZONES);
    Zone own;
    try {
      zones.check();
      own = zones.named(configuration.of(ZONE));
    } catch (IllegalArgumentException e) {
      return List.of(
          "%s (%s, %s; %s, %s)"
              .formatted(
                  e.getMessage(),
                  ZONES.name(),
                  configuration.source(ZONES),
                  ZONE.name(),
                  configuration.source(ZONE)));
    }
    var problems = new ArrayList<String>();
    int brokers = zones.nodeIds().size();
    if (configuration.of(BrokerKeys.NODE_ID) >= own.members().size())
      problems.add(
          mismatch(
              configuration,
              BrokerKeys.NODE_ID,
              "less than %d, the number of brokers in zone '%s'"
                  .formatted(own.members().size(), own.name())));
    if (configuration.of(BrokerKeys.CLUSTER_SIZE) != brokers)
      problems.add(
          mismatch(
              configuration,
              BrokerKeys.CLUSTER_SIZE,
              brokers + ", the number of brokers in all zones"));
    if (configuration.of(BrokerKeys.REPLICATION_FACTOR) != zones.replicationFactor())
      problems.add(
          mismatch(
              configuration,
              BrokerKeys.REPLICATION_FACTOR,
              zones.replicationFactor() + ", the number of replicas in all zones"));
    if (configuration.of(BrokerKeys.IN_MEMORY))
      problems.add(mismatch(configuration, BrokerKeys.IN_MEMORY, "false in a cluster with zones"));
    return Collections.unmodifiableList(problems);
  }

  private static String mismatch(Configuration configuration, Key<?> key, String expected) {
    return "%s must be %s, but it is %s (%s; %s)"
        .formatted(
            key.name(),
            expected,
            configuration.of(key),
            configuration.source(key),
            configuration.source(ZONES));
  }
}
