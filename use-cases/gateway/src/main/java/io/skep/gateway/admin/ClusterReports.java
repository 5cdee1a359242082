package io.skep.gateway.admin;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterChange;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.protocol.ExporterProgress;
import io.skep.domain.protocol.QueryResult.BrokerReport;
import io.skep.domain.protocol.ReplicaReport;
import io.skep.port.in.admin.ClusterOverview.BackupsView;
import io.skep.port.in.admin.ClusterOverview.BrokerHealth;
import io.skep.port.in.admin.ClusterOverview.BrokerView;
import io.skep.port.in.admin.ClusterOverview.Overview;
import io.skep.port.in.admin.ClusterOverview.PartitionHealth;
import io.skep.port.in.admin.ClusterOverview.PartitionView;
import io.skep.port.in.admin.ClusterOverview.ReplicaView;
import io.skep.port.out.Reply;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Combines the topology and the brokers' reports into the cluster overview.
///
/// @param seen the known brokers by node ID, including absent ones
/// @param replies the reply of each broker in the topology, by node ID
record ClusterReports(Topology topology, Map<Integer, Broker> seen, Map<Integer, Reply> replies) {
  Overview sum(BackupsView backups) {
    ClusterLayout layout = layout();
    var nodeIds = new TreeSet<>(replies.keySet());
    if (layout != null) nodeIds.addAll(layout.brokers());
    else IntStream.range(0, topology.clusterSize()).forEach(nodeIds::add);

    List<BrokerView> brokers = nodeIds.stream().map(this::broker).toList();
    List<PartitionView> partitions =
        IntStream.rangeClosed(1, topology.partitionCount())
            .mapToObj(partitionId -> partition(partitionId, layout))
            .toList();
    List<ExporterProgress> exporters =
        partitions.stream()
            .flatMap(this::exporters)
            .sorted(Comparator.comparing(ExporterProgress::exporterId))
            .toList();
    boolean isHealthy =
        !brokers.isEmpty()
            && brokers.stream()
                .map(BrokerView::health)
                .allMatch(each -> each == BrokerHealth.HEALTHY)
            && partitions.stream().allMatch(each -> each.health() == PartitionHealth.HEALTHY)
            && exporters.stream().allMatch(each -> each.problem().isEmpty());
    ClusterChange change = layout == null || layout.step() == null ? null : layout.change();
    return new Overview(
        isHealthy, brokers, partitions, exporters, backups, change, Zones.of(layout));
  }

  /// The newest layout from gossip or the reports. A standalone gateway knows neither the
  /// configured layout nor the replicas of absent brokers.
  private @Nullable ClusterLayout layout() {
    Stream<ClusterLayout> told =
        replies.keySet().stream()
            .map(this::report)
            .filter(Objects::nonNull)
            .map(BrokerReport::layout);
    return Stream.concat(Stream.ofNullable(topology.layout()), told)
        .max(Comparator.comparingLong(ClusterLayout::version))
        .orElse(null);
  }

  private @Nullable BrokerReport report(int nodeId) {
    return replies.get(nodeId) instanceof Reply.Answered(BrokerReport report) ? report : null;
  }

  private BrokerView broker(int nodeId) {
    Broker member = seen.get(nodeId);
    return switch (replies.get(nodeId)) {
      case null ->
          new BrokerView(
              nodeId, member, BrokerHealth.AWAY, List.of("the other members cannot reach it"));
      case Reply.Answered(BrokerReport report) ->
          new BrokerView(
              nodeId,
              member,
              report.isHealthy() ? BrokerHealth.HEALTHY : BrokerHealth.UNHEALTHY,
              report.problems());
      case Reply.Refused refused ->
          new BrokerView(nodeId, member, BrokerHealth.AWAY, List.of(refused.message()));
      case Reply.Answered(var other) ->
          new BrokerView(nodeId, member, BrokerHealth.AWAY, List.of("it has answered " + other));
    };
  }

  private PartitionView partition(int partitionId, @Nullable ClusterLayout layout) {
    Stream<Integer> holders =
        layout != null
            ? layout.holders(partitionId).stream()
            : topology.holdersOf(partitionId).stream().map(Broker::nodeId);
    List<ReplicaView> replicas =
        holders.sorted().map(nodeId -> replica(nodeId, partitionId)).toList();
    Integer leader =
        replicas.stream()
            .filter(replica -> replica.role() == PartitionRole.LEADER)
            .map(ReplicaView::nodeId)
            .findFirst()
            .orElse(null);
    int wanted = Math.max(replicas.size(), topology.replicaCount(partitionId));
    long present = replicas.stream().filter(replica -> replica.role() != null).count();
    long well = replicas.stream().filter(ReplicaView::isHealthy).count();
    // A replica that is joining or leaving may have no vote.
    int voters = Math.min(wanted, topology.replicationFactor());
    PartitionHealth health =
        leader == null || present <= voters / 2
            ? PartitionHealth.UNAVAILABLE
            : well < wanted ? PartitionHealth.DEGRADED : PartitionHealth.HEALTHY;
    return new PartitionView(partitionId, health, leader, replicas);
  }

  private ReplicaView replica(int nodeId, int partitionId) {
    if (broker(nodeId).health() == BrokerHealth.AWAY)
      return new ReplicaView(nodeId, null, false, null);
    PartitionState state =
        topology.broker(nodeId).partitions().stream()
            .filter(each -> each.partitionId() == partitionId)
            .findFirst()
            .orElse(new PartitionState(partitionId, PartitionRole.INACTIVE, 0, false));
    ReplicaReport told =
        Stream.ofNullable(report(nodeId))
            .flatMap(report -> report.replicas().stream())
            .filter(each -> each.partitionId() == partitionId)
            .findFirst()
            .orElse(null);
    boolean isHealthy = told == null ? state.healthy() : told.isHealthy();
    return new ReplicaView(nodeId, state.role(), isHealthy, told);
  }

  private Stream<ExporterProgress> exporters(PartitionView partition) {
    Integer leader = partition.leader();
    return Stream.ofNullable(leader == null ? null : report(leader))
        .flatMap(report -> report.exporters().stream())
        .filter(exporter -> exporter.partitionId() == partition.partitionId());
  }
}
