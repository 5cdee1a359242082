package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Chooses the brokers of each partition in a cluster with zones.
///
/// Each zone is placed like a cluster of its own, so a change in one zone copies nothing in the
/// others. Zones of the same priority are ranked together and share the leaders. The ranks are
/// balanced in every priority, so the load is also even after the leading zone has failed.
public final class ZonePlacement {
  private ZonePlacement() {}

  /// The distribution with which a cluster with these zones begins.
  ///
  /// @param partitionCount 1 or more
  /// @throws IllegalArgumentException if no cluster can have the zones
  public static PartitionDistribution first(Zones zones, int partitionCount) {
    zones.check();
    int brokers = zones.nodeIds().size();
    if (brokers > ChangePlan.MAX_BROKERS)
      throw ChangePlan.refusal(
          "Expected at most %d brokers, but the zones have %d", ChangePlan.MAX_BROKERS, brokers);
    var empty = ClusterLayout.first(new Founding(brokers, partitionCount, 0), List.of(), 0);
    return new PartitionDistribution(of(empty.inZones(zones), zones, partitionCount), zones);
  }

  /// The distribution of a restored cluster. Adopted brokers have no zones in their configuration,
  /// so they get those of the backup if the cluster has the same brokers and replication factor.
  ///
  /// @param former the layout of the cluster that took the backup, `null` if it had none
  public static PartitionDistribution restored(
      PartitionDistribution configured, int clusterSize, @Nullable ClusterLayout former) {
    if (former == null || former.zones().isEmpty()) return configured;
    Zones zones = Zones.of(former).retaining(former.brokers());
    int partitionCount = configured.partitions().size();
    boolean isSameCluster =
        zones.replicationFactor() > 0
            && zones.nodeIds().equals(IntStream.range(0, clusterSize).boxed().toList())
            && configured.equals(
                PartitionDistribution.roundRobin(
                    clusterSize, partitionCount, zones.replicationFactor()));
    return isSameCluster ? first(zones, partitionCount) : configured;
  }

  /// The members of all partitions after a change, in the order of the partitions' IDs.
  ///
  /// @param from with the zones of all brokers that stay or leave
  static List<Replicas> of(ClusterLayout from, Zones wanted, int partitionCount) {
    List<List<Replica>> members =
        IntStream.range(0, partitionCount).<List<Replica>>mapToObj(_ -> new ArrayList<>()).toList();
    List<Zone> holding = wanted.all().stream().filter(zone -> zone.replicas() > 0).toList();
    List<Integer> priorities =
        holding.stream().map(Zone::priority).distinct().sorted(Comparator.reverseOrder()).toList();
    for (int priority : priorities) {
      var peers = new Zones(holding.stream().filter(zone -> zone.priority() == priority).toList());
      for (Replicas ranked : place(from, peers, partitionCount)) {
        List<Replica> all = members.get(ranked.partitionId() - 1);
        for (int nodeId : ranked.nodeIds())
          all.add(new Replica(nodeId, wanted.replicationFactor() - all.size()));
      }
    }
    return IntStream.range(0, partitionCount)
        .mapToObj(p -> new Replicas(p + 1, List.copyOf(members.get(p))))
        .toList();
  }

  /// The replicas in zones of one priority, each partition's by falling rank.
  private static List<Replicas> place(ClusterLayout from, Zones peers, int partitionCount) {
    ClusterLayout part = restricted(from, peers);
    List<Integer> nodeIds = peers.nodeIds();
    var replicas = new Assignment(nodeIds.size(), partitionCount);
    for (Zone zone : peers.all()) {
      List<Integer> ids = zone.nodeIds();
      Assignment inZone = Placement.replicas(part, ids, partitionCount, zone.replicas());
      for (int p = 0; p < partitionCount; p++)
        for (int broker : inZone.brokersOf(p).toArray())
          replicas.add(p, Collections.binarySearch(nodeIds, ids.get(broker)));
    }
    return Priorities.of(part, nodeIds, partitionCount, replicas);
  }

  /// The layout without the replicas in other zones.
  private static ClusterLayout restricted(ClusterLayout from, Zones zones) {
    Set<Integer> nodeIds = new HashSet<>();
    for (String name : zones.names()) nodeIds.addAll(Zones.of(from).named(name).nodeIds());
    return from.withPartitions(
        from.partitions().stream()
            .map(
                partition ->
                    partition.with(
                        partition.members().stream()
                            .filter(member -> nodeIds.contains(member.nodeId()))
                            .toList()))
            .toList());
  }
}
