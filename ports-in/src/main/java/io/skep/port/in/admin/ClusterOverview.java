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

/// How the whole cluster is, gathered from all its brokers.
public interface ClusterOverview {
  /// How many backups are told at most.
  int MAX_BACKUPS = 20;

  /// Comes within three seconds and never fails: who has not answered by then is told as such.
  CompletionStage<Overview> read();

  /// The cluster at one moment.
  ///
  /// @param isHealthy whether all brokers and partitions are, and no exporter has a problem
  /// @param brokers all that there should be, by their ids; none while no broker is known
  /// @param exporters by id and partition, of the partitions whose leaders have answered
  /// @param change the scaling change in progress, `null` if there is none
  /// @param zones none if the cluster has none
  record Overview(
      boolean isHealthy,
      List<BrokerView> brokers,
      List<PartitionView> partitions,
      List<ExporterProgress> exporters,
      BackupsView backups,
      @Nullable ClusterChange change,
      Zones zones) {}

  /// How a broker is.
  enum BrokerHealth {
    HEALTHY,
    UNHEALTHY,
    /// It is no member just now, or has not answered.
    AWAY,
    /// It answers, but is of a version that does not tell.
    UNKNOWN
  }

  /// A broker that the cluster should have.
  ///
  /// @param member what it last said of itself, `null` if this gateway has never seen it
  /// @param problems in words for operators; a healthy one may have some too
  record BrokerView(
      int nodeId, @Nullable Broker member, BrokerHealth health, List<String> problems) {}

  /// How a partition is.
  enum PartitionHealth {
    HEALTHY,
    /// It works, but a replica is away or not well.
    DEGRADED,
    /// It has no leader that answers, or no majority of its replicas does.
    UNAVAILABLE
  }

  /// A partition with the replicas that it should have.
  ///
  /// @param leader a node id, `null` if none leads that answers
  record PartitionView(
      int partitionId,
      PartitionHealth health,
      @Nullable Integer leader,
      List<ReplicaView> replicas) {}

  /// A replica on one broker.
  ///
  /// @param role `null` if its broker is away
  /// @param report `null` if its broker has told nothing of it
  record ReplicaView(
      int nodeId,
      @Nullable PartitionRole role,
      boolean isHealthy,
      @Nullable ReplicaReport report) {}

  /// What the store of backups has.
  ///
  /// @param hasStore `false` if the brokers are known to have none
  /// @param newest up to [#MAX_BACKUPS], the highest id first
  /// @param total how many there are
  /// @param problem why they cannot be listed, empty if they can or there is no store
  record BackupsView(boolean hasStore, List<BackupReport> newest, int total, String problem) {}
}
