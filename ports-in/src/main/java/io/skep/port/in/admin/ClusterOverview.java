package io.skep.port.in.admin;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.layout.ClusterChange;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.protocol.ExporterProgress;
import io.skep.domain.protocol.ReplicaReport;
import io.skep.port.in.backup.Backups.BackupReport;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Gathers the status of the whole cluster from all its brokers, for operators.
public interface ClusterOverview {
  /// The most backups that an overview lists.
  int MAX_BACKUPS = 20;

  /// Completes within three seconds and never fails. Brokers that have not responded by then are
  /// reported as away.
  CompletionStage<Overview> read();

  /// The status of the cluster at one moment.
  ///
  /// @param isHealthy whether all brokers and partitions are healthy, and no exporter has a problem
  /// @param brokers all expected brokers, ordered by ID; empty while no broker is known
  /// @param exporters ordered by ID and partition, for the partitions whose leaders have responded
  /// @param change the scaling change in progress, `null` if there is none
  /// @param zones empty if the cluster has no zones
  record Overview(
      boolean isHealthy,
      List<BrokerView> brokers,
      List<PartitionView> partitions,
      List<ExporterProgress> exporters,
      BackupsView backups,
      @Nullable ClusterChange change,
      Zones zones) {}

  /// The health of a broker.
  enum BrokerHealth {
    HEALTHY,
    UNHEALTHY,
    /// The broker is currently not a member, or has not responded.
    AWAY
  }

  /// A broker that the cluster should have.
  ///
  /// @param member the broker's latest description of itself, `null` if this gateway never saw it
  /// @param problems messages for operators; a healthy broker may have some too
  record BrokerView(
      int nodeId, @Nullable Broker member, BrokerHealth health, List<String> problems) {}

  /// The health of a partition.
  enum PartitionHealth {
    HEALTHY,
    /// The partition works, but a replica is away or unhealthy.
    DEGRADED,
    /// The partition has no responding leader, or no majority of responding replicas.
    UNAVAILABLE
  }

  /// A partition with the replicas that it should have.
  ///
  /// @param leader a node ID, `null` if there is no responding leader
  record PartitionView(
      int partitionId,
      PartitionHealth health,
      @Nullable Integer leader,
      List<ReplicaView> replicas) {}

  /// A replica on one broker.
  ///
  /// @param role `null` if its broker is away
  /// @param report `null` if its broker has not reported on it
  record ReplicaView(
      int nodeId,
      @Nullable PartitionRole role,
      boolean isHealthy,
      @Nullable ReplicaReport report) {}

  /// The contents of the backup store.
  ///
  /// @param hasStore `false` if the brokers are known to have no store
  /// @param newest up to [#MAX_BACKUPS] backups, the highest ID first
  /// @param total the number of backups in the store
  /// @param problem why they cannot be listed, empty if they can or there is no store
  record BackupsView(boolean hasStore, List<BackupReport> newest, int total, String problem) {}
}
