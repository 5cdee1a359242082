package io.skep.gateway.backup;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.protocol.BackupState;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The operations on backups that need only the backup store: listing, checking and deleting. It
/// cannot take backups; its subclass [BackupsUseCase] adds that on a broker.
public class BackupCatalog implements Backups {
  private final BackupStore store;
  private final ShippedLogs logs;
  private final LongSupplier nowMs;
  private final @Nullable OwnCluster own;

  /// Creates a catalog for a program that is not a broker.
  ///
  /// @param nowMs supplies epoch milliseconds
  public BackupCatalog(BackupStore store, ShippedLogs logs, LongSupplier nowMs) {
    this(store, logs, nowMs, null);
  }

  BackupCatalog(BackupStore store, ShippedLogs logs, LongSupplier nowMs, @Nullable OwnCluster own) {
    this.store = store;
    this.logs = logs;
    this.nowMs = nowMs;
    this.own = own;
  }

  /// A task that blocks on the store.
  @FunctionalInterface
  interface Work<T extends @Nullable Object> {
    T run() throws IOException;
  }

  final <T extends @Nullable Object> CompletionStage<T> later(Work<T> work) {
    return CompletableFuture.supplyAsync(() -> now(work), Thread::startVirtualThread);
  }

  final <T extends @Nullable Object> T now(Work<T> work) {
    if (!store.isOpen())
      throw new BackupException(
          Reason.NO_STORE,
          "Expected a backup store, but none is configured: set zeebe.broker.data.backup.store on all brokers");
    try {
      return work.run();
    } catch (IOException e) {
      throw new BackupException(
          Reason.STORE_FAILED,
          "Expected the backup store to be available, but: %s"
              .formatted(e.getMessage() == null ? e.toString() : e.getMessage()));
    }
  }

  @Override
  public boolean isOpen() {
    return store.isOpen();
  }

  @Override
  public CompletionStage<Void> take(long backupId) {
    return takeNext().thenAccept(_ -> {});
  }

  @Override
  public CompletionStage<Long> takeNext() {
    return CompletableFuture.failedStage(
        new BackupException(Reason.UNREACHABLE, "Expected a running cluster to take a backup"));
  }

  private @Nullable ClusterIdentity identity() {
    return own == null ? null : own.known();
  }

  @Override
  public CompletionStage<Void> recordErasure(ErasureRecord erasure) {
    return later(
            () -> {
              ClusterIdentity self = identity();
              // A restore reads the cluster's note to determine which cluster made the erasure.
              if (own != null && self != null) own.note(self);
              store.recordErasure(erasure, self == null ? "" : self.id());
              return erasure;
            })
        .thenAccept(_ -> {});
  }

  @Override
  public CompletionStage<List<BackupReport>> all() {
    return later(
        () -> {
          ClusterIdentity self = identity();
          StoreContents contents = StoreContents.read(store, logs, self);
          var reports = new ArrayList<BackupReport>();
          for (Backup backup : contents.backups()) {
            StoredCluster owner = contents.ownerOf(backup.id());
            String id = owner == null ? "" : owner.id();
            boolean isForeign = self != null && owner != null && !id.equals(self.id());
            reports.add(report(backup).of(id, isForeign));
          }
          return reports;
        });
  }

  @Override
  public CompletionStage<BackupState> state() {
    return later(
        () -> {
          ClusterIdentity self = identity();
          StoreContents contents = StoreContents.read(store, logs, self);
          return BackupStates.of(contents, logs, self == null ? null : contents.cluster(self.id()));
        });
  }

  @Override
  public CompletionStage<Long> lastCompletedMs() {
    return later(
        () -> {
          for (long id : store.ids().reversed()) {
            Backup backup = store.find(id);
            if (backup == null || BackupReports.isFromFuture(backup, nowMs.getAsLong())) continue;
            if (backup.isComplete() && !isForeign(backup)) return backup.createdAt().toEpochMilli();
          }
          return 0L;
        });
  }

  private boolean isForeign(Backup backup) throws IOException {
    boolean isUnknown = backup.cluster() == null && backup.partitionCount() == 0;
    return own != null && !isUnknown && !own.hasTaken(backup);
  }

  @Override
  public CompletionStage<BackupReport> find(long backupId) {
    return later(() -> reportWithOwner(existing(backupId)));
  }

  @Override
  public CompletionStage<BackupReport> check(long backupId) {
    return later(
        () -> {
          store.check(backupId);
          return reportWithOwner(existing(backupId));
        });
  }

  private Backup existing(long backupId) throws IOException {
    Backup backup = store.find(backupId);
    if (backup != null) return backup;
    throw new BackupException(
        Reason.NOT_FOUND, "Expected a backup with id %d, but there is none".formatted(backupId));
  }

  final BackupReport report(Backup backup) {
    return BackupReports.of(backup, nowMs.getAsLong());
  }

  private BackupReport reportWithOwner(Backup backup) throws IOException {
    ClusterIdentity cluster = backup.cluster();
    return report(backup).of(cluster == null ? "" : cluster.id(), isForeign(backup));
  }

  @Override
  public CompletionStage<Void> delete(long backupId) {
    return later(
            () -> {
              Backup backup = existing(backupId);
              ClusterIdentity owner = backup.cluster();
              if (owner == null && !isForeign(backup)) owner = identity();
              store.delete(backupId, owner == null ? "" : owner.id());
              return backupId;
            })
        .thenAccept(_ -> {});
  }
}
