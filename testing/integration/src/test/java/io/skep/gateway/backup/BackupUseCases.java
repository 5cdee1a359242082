package io.skep.gateway.backup;

import io.skep.adapter.backup.StoredBackups;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.gateway.commands.Broadcasts;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.SimulatedTime;
import io.skep.threads.status.ShippingLags;
import java.util.function.Consumer;

/// The use cases for backups of a broker that leads all partitions.
public final class BackupUseCases {
  private static final OperatorLog SILENT =
      new OperatorLog() {
        @Override
        public void info(String message) {}

        @Override
        public void warn(String message) {}

        @Override
        public void error(String message, Throwable cause) {}
      };

  private final BackupsUseCase backups;
  private final ScheduledBackupsUseCase schedule;

  private record Unchanging(Topology topology) implements Membership {
    @Override
    public void onChange(Consumer<Topology> listener) {}

    @Override
    public void publish(PartitionState state) {}

    @Override
    public void correct(int partitionId, int leader) {}
  }

  public BackupUseCases(
      BackupPlan plan,
      StoredBackups store,
      ClusterLayout layout,
      FakeBrokers brokers,
      SimulatedTime time) {
    int count = layout.partitionCount();
    var known = FakeMembership.withLeaders(1, count).topology().brokers();
    var membership = new Unchanging(new Topology(known, 1, count, 1, layout));
    var partitions = Broadcasts.to(brokers, membership, time);
    var own = new OwnCluster(partitions, membership, store, store.logs());
    var ownership = new StoreOwnership(plan, store.leases(), own, membership, time, time, SILENT);
    backups =
        new BackupsUseCase(partitions, membership, store, store.logs(), own, ownership, time, time);
    schedule =
        new ScheduledBackupsUseCase(
            plan,
            store,
            store.logs(),
            backups,
            own,
            new OtherClusters(store, store.logs(), own, time, SILENT),
            new BackupChecks(plan, store, store.fileChecks(), backups, time, time, SILENT),
            membership,
            time,
            time,
            SILENT,
            new ShippingLags());
  }

  public Backups backups() {
    return backups;
  }

  /// Begins a backup, unless one is in progress.
  public void take() {
    backups.takeScheduled();
  }

  /// Looks for other clusters, and applies the schedule and the retention.
  public void look() {
    schedule.look();
  }
}
