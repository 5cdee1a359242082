package io.skep.adapter.raft;

import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.disk.Directories;
import io.skep.disk.Disk;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Zones;
import io.skep.port.out.Layouts;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the cluster's layout in the [BrokerMarker], and publishes the progress of changes by
/// gossip.
final class BrokerLayouts implements Layouts {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerLayouts.class);

  private final BrokerInternalApi api;
  private final int nodeId;
  private final BrokerRecoveries recoveries;

  /// The one that is known to be on disk, `null` at first.
  private ClusterLayout kept;

  BrokerLayouts(BrokerInternalApi api, int nodeId, BrokerRecoveries recoveries) {
    this.recoveries = recoveries;
    this.nodeId = nodeId;
    this.api = api;
  }

  private BrokerMarker marker() {
    return api.running().marker();
  }

  @Override
  public ClusterLayout await(ClusterLayout configured) {
    List<Integer> held =
        configured.heldBy(nodeId).stream().map(PartitionLayout::partitionId).toList();
    api.running().admission().foundWith(configured);
    ClusterLayout layout = api.running().admission().await(held);
    if (layout == null) return configured;
    recoveries.complete();
    if (!configured.zones().isEmpty()) reportZones(layout, configured);
    else if (layout.step() == null && layout.brokers().size() > configured.brokers().size())
      LOG.warn(
          "The cluster has grown to {} brokers, {} partitions and {} replicas of each. Configure this broker with these numbers and with contact points. Otherwise it would bootstrap a separate cluster if it lost its disk",
          layout.brokers().size(),
          layout.partitionCount(),
          layout.replicationFactor());
    return layout;
  }

  private void reportZones(ClusterLayout layout, ClusterLayout configured) {
    LOG.info("This is broker {}, with node ID {}", Zones.of(configured).brokerId(nodeId), nodeId);
    if (layout.step() != null || !layout.brokers().contains(nodeId)) return;
    List<String> actual = describe(layout);
    if (actual.equals(describe(configured))) return;
    LOG.warn(
        "The cluster has the zones {}, which differ from the configured ones. The configuration applies only to a new or restored cluster: update it, or change the cluster with PUT /actuator/cluster/partitioning",
        actual);
  }

  private static List<String> describe(ClusterLayout layout) {
    return layout.zones().stream()
        .map(
            zone ->
                "%s (%d brokers, %d replicas, priority %d)"
                    .formatted(
                        zone.name(), zone.members().size(), zone.replicas(), zone.priority()))
        .sorted()
        .toList();
  }

  @Override
  public synchronized void keep(ClusterLayout layout) {
    if (kept == null || layout.isNewerThan(kept)) {
      api.running().admission().keep(layout);
      kept = layout;
    }
    recoveries.complete();
  }

  @Override
  public Set<Integer> dropped() {
    return marker().dropped().keySet();
  }

  @Override
  public void delete(int partitionId) {
    BrokerMarker marker = marker();
    Path log = marker.logOf(marker.dropped().get(partitionId));
    try {
      Directories.deleteAll(log);
      Disk.REAL.syncDirectory(log.getParent());
    } catch (IOException e) {
      throw new LogException(
          "Expected to delete '%s', but: %s. Check the disk".formatted(log, e), e);
    }
    marker.deleted(partitionId);
  }

  @Override
  public void report(LayoutProgress progress) {
    api.membership().report(progress);
  }

  @Override
  public Map<Integer, LayoutProgress> progress() {
    return api.membership().progress();
  }
}
