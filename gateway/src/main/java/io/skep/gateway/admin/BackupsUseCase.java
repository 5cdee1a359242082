package io.skep.gateway.admin;

import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer.BackupMarked;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.protocol.BackupState;
import io.skep.gateway.backup.BackupRanges;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.Membership;
import io.skep.port.out.Scheduler;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.ShippedLogs;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// Has all partitions mark a backup in their logs, the first one first: what it answers decides who
/// takes the backup if several want to. Their leaders store them, and the store tells how far they
/// are.
@Singleton
final class BackupsUseCase implements Backups {
  /// A partition may be without a leader, or without room on its disk, for a while.
  private static final int MOST_ATTEMPTS = 30;

  private static final long PAUSE_MS = 1_000;

  private final PartitionBroadcast partitions;
  private final Membership membership;
  private final BackupStore store;
  private final ShippedLogs logs;
  private final TrustedClock clock;
  private final Scheduler scheduler;

  @Inject
  BackupsUseCase(
      PartitionBroadcast partitions,
      Membership membership,
      BackupStore store,
      ShippedLogs logs,
      TrustedClock clock,
      Scheduler scheduler) {
    this.partitions = partitions;
    this.membership = membership;
    this.store = store;
    this.logs = logs;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /// Something that waits for the store.
  @FunctionalInterface
  private interface Work<T> {
    T run() throws IOException;
  }

  private <T> CompletionStage<T> later(Work<T> work) {
    return CompletableFuture.supplyAsync(() -> now(work), Thread::startVirtualThread);
  }

  private <T> T now(Work<T> work) {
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
  public CompletionStage<Void> recordErasure(ErasureRecord erasure) {
    return later(
        () -> {
          store.recordErasure(erasure, "");
          return null;
        });
  }

  // ---- taking

  @Override
  public CompletionStage<Void> take(long backupId) {
    return take(backupId, false);
  }

  @Override
  public CompletionStage<Void> takeAutomatic(long backupId) {
    return take(backupId, true);
  }

  private CompletionStage<Void> take(long backupId, boolean isAutomatic) {
    return later(
        () -> {
          long last = begin(backupId, isAutomatic);
          if (last == 0) return null;
          throw new BackupException(
              Reason.ID_TAKEN,
              "Expected a backup id higher than the latest one (%d), but it is %d"
                  .formatted(last, backupId));
        });
  }

  @Override
  public CompletionStage<Long> takeNext() {
    return later(() -> beginNext(false));
  }

  /// Like [#takeNext], but waits until the backup has begun. If another backup is in progress,
  /// returns its ID instead.
  long takeScheduled() {
    return now(() -> beginNext(true));
  }

  private long beginNext(boolean isAutomatic) throws IOException {
    long backupId = clock.nowMs() / 1_000;
    for (long last; (last = begin(backupId, isAutomatic)) != 0; ) {
      if (isAutomatic && isInProgress(last)) return last;
      backupId = Math.max(backupId, last + 1);
    }
    return backupId;
  }

  private boolean isInProgress(long backupId) throws IOException {
    Backup backup = store.find(backupId);
    return backup != null
        && !BackupReports.isFromFuture(backup, clock.nowMs())
        && report(backup).state() == State.IN_PROGRESS;
  }

  /// @return 0 if it has begun, else the id of the last backup, which is as high or higher, or
  ///   which an automatic backup must not overtake
  private long begin(long backupId, boolean isAutomatic) throws IOException {
    if (backupId < 1)
      throw new BackupException(
          Reason.INVALID_ID, "Expected an id of 1 or more, but it is %d".formatted(backupId));
    List<Long> ids = store.ids();
    if (!ids.isEmpty() && ids.getLast() >= backupId) return ids.getLast();
    // A partition that marks the newer backup first never stores its part of the older one.
    if (isAutomatic && !ids.isEmpty() && isInProgress(ids.getLast())) return ids.getLast();
    Topology topology = membership.topology();
    int partitionCount = topology.partitionCount();
    if (partitionCount == 0)
      throw new BackupException(
          Reason.UNREACHABLE, "Expected to reach a broker, but none is known yet");
    if (!isSettledAt(partitionCount)) throw unsettled();
    if (!store.begin(backupId, partitionCount, topology.layout(), null, isAutomatic))
      return backupId;
    BackupMarked first = markFirst(backupId);
    if (!first.isNew()) {
      // Unless another call with the same id has just begun it.
      if (first.backupId() > backupId) store.delete(backupId, "");
      return first.backupId();
    }
    if (!isSettledAt(partitionCount)) {
      store.delete(backupId, "");
      throw unsettled();
    }
    for (int partition = 2; partition <= partitionCount; partition++) mark(backupId, partition, 1);
    return 0;
  }

  private boolean isSettledAt(int partitionCount) {
    ClusterLayout layout = membership.topology().layout();
    return layout == null || (layout.allowsBackups() && layout.partitionCount() == partitionCount);
  }

  private static BackupException unsettled() {
    return new BackupException(
        Reason.UNREACHABLE,
        "Expected to take a backup, but a partition is being added or deleted, slots are moving, or the cluster is recovering: try again in a moment");
  }

  private BackupMarked markFirst(long backupId) throws IOException {
    try {
      return partitions.ask(1, new MarkBackup(backupId), BackupMarked.class).join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof UnreachableException)) throw e;
      // It may have been marked: then its id is lost, and the next one does.
      store.delete(backupId, "");
      throw new BackupException(Reason.UNREACHABLE, e.getCause().getMessage());
    }
  }

  /// Partitions that are not reached learn of it from the others, with the next message.
  @SuppressWarnings("FutureReturnValueIgnored") // the callback handles the failure
  private void mark(long backupId, int partitionId, int attempt) {
    partitions
        .ask(partitionId, new MarkBackup(backupId), BackupMarked.class)
        .whenComplete(
            (_, failure) -> {
              if (failure == null || attempt == MOST_ATTEMPTS) return;
              scheduler.schedule(PAUSE_MS, () -> mark(backupId, partitionId, attempt + 1));
            });
  }

  // ---- looking

  @Override
  public CompletionStage<List<BackupReport>> all() {
    return later(() -> stored().stream().map(this::report).toList());
  }

  @Override
  public CompletionStage<BackupState> state() {
    return later(() -> BackupRanges.of(stored(), logs));
  }

  private List<Backup> stored() throws IOException {
    var all = new ArrayList<Backup>();
    for (long id : store.ids()) {
      Backup backup = store.find(id);
      if (backup != null) all.add(backup);
    }
    return all;
  }

  @Override
  public CompletionStage<Long> lastCompletedMs() {
    return later(
        () -> {
          for (long id : store.ids().reversed()) {
            Backup backup = store.find(id);
            if (backup == null || BackupReports.isFromFuture(backup, clock.nowMs())) continue;
            if (report(backup).state() == State.COMPLETED) return backup.createdAt().toEpochMilli();
          }
          return 0L;
        });
  }

  @Override
  public CompletionStage<BackupReport> find(long backupId) {
    return later(() -> report(existing(backupId)));
  }

  @Override
  public CompletionStage<BackupReport> check(long backupId) {
    return later(
        () -> {
          store.check(backupId);
          return report(existing(backupId));
        });
  }

  private Backup existing(long backupId) throws IOException {
    Backup backup = store.find(backupId);
    if (backup != null) return backup;
    throw new BackupException(
        Reason.NOT_FOUND, "Expected a backup with id %d, but there is none".formatted(backupId));
  }

  private BackupReport report(Backup backup) {
    return BackupReports.of(backup, clock.nowMs());
  }

  @Override
  public CompletionStage<Void> delete(long backupId) {
    return later(
        () -> {
          store.delete(existing(backupId).id(), "");
          return null;
        });
  }
}
