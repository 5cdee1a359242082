package io.skep.adapter.raft;

import io.skep.adapter.raft.log.SingleReplicaLog;
import io.skep.adapter.raft.ratis.RatisPartitionLog;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.storage.PressureFile;
import io.skep.disk.Disk;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.port.out.Layouts;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.PartitionLogs;
import io.skep.port.out.PressureMarker;
import io.skep.port.out.RecoveryStore;
import io.skep.port.out.Replica;
import io.skep.port.out.UncleanExits;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Opens this broker's partitions: in Ratis' server those that others have copies of, the rest
/// without it.
@Singleton
public final class BrokerLogs implements PartitionLogs {
  /// The other replicas may be starting too, or have just lost this one as their leader.
  private static final Duration LEADER_WAIT = Duration.ofSeconds(20);

  private static final long LOOK_NANOS = 50_000_000;

  private final InternalApiSettings settings;
  private final BrokerInternalApi api;
  private final Disk disk;
  private final Layouts layouts;
  private final BrokerRecoveries recoveries;

  @Inject
  public BrokerLogs(InternalApiSettings settings, BrokerInternalApi api) {
    this(settings, api, Disk.REAL);
  }

  /// @param disk where logs are that Ratis does not write
  public BrokerLogs(InternalApiSettings settings, BrokerInternalApi api, Disk disk) {
    this.settings = settings;
    this.api = api;
    this.disk = disk;
    this.recoveries = new BrokerRecoveries(api, settings);
    this.layouts = new BrokerLayouts(api, settings.nodeId(), recoveries);
  }

  @Override
  public PartitionLog open(Replicas partition, Replica replica) {
    RunningApi running = api.running();
    ClusterLayout layout = running.admission().await(List.of(partition.partitionId()));
    int holders =
        layout == null
            ? partition.members().size()
            : layout.holders(partition.partitionId()).size();
    // There is no other replica to catch up from.
    if (holders == 1) running.marker().caughtUp(partition.partitionId());
    return holders > 1
        ? RatisPartitionLog.open(partition, replica, settings, running, running.server())
        : SingleReplicaLog.open(partition, replica, settings, running, disk);
  }

  /// A leader has every acknowledged entry. Without one, these files may be the only copy.
  @Override
  public boolean setAside(int partitionId) {
    RunningApi running = api.running();
    ClusterLayout layout = running.marker().layout();
    int holders =
        layout == null ? settings.replicationFactor() : layout.holders(partitionId).size();
    if (holders < PartitionLogs.LEAST_FOR_REPAIR) return false;
    long deadline = System.nanoTime() + LEADER_WAIT.toNanos();
    while (!running.admission().peers().hasLeader(partitionId)) {
      if (System.nanoTime() - deadline > 0 || running.admission().isAbandoned()) return false;
      LockSupport.parkNanos(LOOK_NANOS);
    }
    running.marker().setAside(partitionId);
    return true;
  }

  @Override
  public Optional<Layouts> layouts() {
    return Optional.of(layouts);
  }

  @Override
  public Optional<RecoveryStore> recoveries() {
    return Optional.of(recoveries);
  }

  @Override
  public @Nullable String closedRaft() {
    return api.closedRaft();
  }

  @Override
  public UncleanExits uncleanExits() {
    return api.uncleanExits();
  }

  @Override
  public Optional<PressureMarker> pressureMarker() {
    return Optional.of(new PressureFile(settings.dataDirectory().resolve("raft")));
  }
}
