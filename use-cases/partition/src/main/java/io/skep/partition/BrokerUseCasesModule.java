package io.skep.partition;

import dagger.Binds;
import dagger.BindsOptionalOf;
import dagger.Module;
import dagger.Provides;
import dagger.multibindings.Multibinds;
import io.skep.domain.expression.ProcessReader;
import io.skep.partition.backup.ContinuousBackup;
import io.skep.partition.document.DocumentCopies;
import io.skep.partition.replica.PartitionEnvironment;
import io.skep.partition.resources.DiskWatch;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.resources.SharedTransferLimit;
import io.skep.partition.time.GuardedClock;
import io.skep.port.in.DiskSettings;
import io.skep.port.in.LeaderCalls;
import io.skep.port.in.Node;
import io.skep.port.in.PartitionCommands;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.PartitionStatuses;
import io.skep.port.in.TransferLimit;
import io.skep.port.in.admin.ClusterPlan;
import io.skep.port.in.admin.Exporting;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.RestoredErasures;
import io.skep.port.in.backup.ScheduledBackups;
import io.skep.port.in.query.HistoryMoves;
import io.skep.port.in.query.RetentionShortfalls;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SpanSink;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupAddition;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.port.out.history.History;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryRetention;
import io.skep.threads.status.ShippingLags;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.Set;

/// What a broker offers. Needs [PartitionSettings], [DiskSettings], [LeaderCalls] and the ports
/// PartitionLogs, LogCodec, BrokerClient, Membership, Scheduler, Clock, PartitionMetrics,
/// RecordSink (any number of them), HistoryFeed, DataDisk, HeapMemory and OperatorLog, and the
/// languages' ProcessReader.
@Module(includes = BrokerStatusModule.class)
public interface BrokerUseCasesModule {
  @Binds
  Node node(BrokerUseCase useCase);

  @Binds
  PartitionCommands partitionCommands(BrokerUseCase useCase);

  @Binds
  PartitionStatuses partitionStatuses(BrokerUseCase useCase);

  @Binds
  ClusterPlan clusterPlan(BrokerUseCase useCase);

  @BindsOptionalOf
  History history();

  /// See [BrokerDocumentsModule].
  @BindsOptionalOf
  DocumentCopies documents();

  @BindsOptionalOf
  BackupStore backupStore();

  @BindsOptionalOf
  Backups backups();

  @BindsOptionalOf
  ShippedLogs shippedLogs();

  @BindsOptionalOf
  BackupPlan backupPlan();

  @BindsOptionalOf
  HistoryRetention retention();

  @BindsOptionalOf
  Exporting exporting();

  @BindsOptionalOf
  ScheduledBackups scheduledBackups();

  @BindsOptionalOf
  RestoredErasures restoredErasures();

  @BindsOptionalOf
  HistoryMoves historyMoves();

  @BindsOptionalOf
  RetentionShortfalls retentionShortfalls();

  @BindsOptionalOf
  SpanSink spans();

  @Multibinds
  Set<BackupAddition> backupAdditions();

  @Binds
  TrustedClock trustedClock(GuardedClock clock);

  @Provides
  @Singleton
  static GuardedClock guardedClock(Clock machine, PartitionSettings settings) {
    return new GuardedClock(machine, settings.clusterSize() == 1);
  }

  @Provides
  @Singleton
  static TransferLimit transferLimit(
      PartitionSettings settings, Clock clock, PartitionMetrics metrics) {
    return new SharedTransferLimit(settings.transferBytesPerSecond(), clock, metrics);
  }

  @Provides
  static Optional<ContinuousBackup> continuousBackup(
      Optional<BackupPlan> plan,
      Optional<BackupStore> store,
      Optional<ShippedLogs> logs,
      Optional<Provider<Backups>> backups,
      ShippingLags lags,
      PartitionSettings settings,
      HeapRoom heap) {
    if (store.isEmpty() || !store.get().isOpen()) return Optional.empty();
    long replicas = settings.replicasPerBroker();
    return plan.map(BackupPlan::shipping)
        .map(
            interval ->
                new ContinuousBackup(
                    store.get(),
                    logs.orElseThrow(),
                    backups.orElseThrow(),
                    lags,
                    interval.toMillis(),
                    heap.maxBytes() / replicas,
                    ContinuousBackup.HELD_BYTES_PER_BROKER / replicas));
  }

  @Provides
  @Singleton
  static PartitionEnvironment environment(
      PartitionSettings settings,
      ProcessReader reader,
      LogCodec codec,
      GuardedClock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<LeaderCalls> leaders,
      Provider<BrokerClient> brokers,
      PartitionMetrics metrics,
      Set<RecordSink> records,
      HistoryFeed feed,
      DiskWatch disk,
      HeapRoom heap,
      TransferLimit transfers,
      OperatorLog log,
      Optional<History> history,
      Optional<DocumentCopies> documents,
      Optional<BackupStore> backups,
      Optional<Provider<Backups>> backupCalls,
      Set<BackupAddition> backupAdditions,
      Optional<HistoryRetention> retention,
      Optional<SpanSink> spans,
      Optional<ContinuousBackup> continuousBackup) {
    return new PartitionEnvironment(
        settings,
        reader,
        codec,
        clock,
        scheduler,
        membership,
        leaders,
        brokers,
        metrics,
        RecordSinks.of(records),
        feed,
        disk,
        heap,
        transfers,
        log,
        history,
        documents,
        backups,
        backupCalls,
        backupAdditions,
        retention,
        spans.filter(SpanSink::isOn),
        continuousBackup);
  }
}
