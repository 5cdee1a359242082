package io.skep.gateway.backup;

import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer.BackupMarked;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.gateway.backup.StoreOwnership.Confirmation;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.out.Membership;
import io.skep.port.out.Scheduler;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.ShippedLogs;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Takes backups by writing a backup mark to the log of every partition. Partition 1 is marked
/// first, and its answer decides between concurrent requests. Each leader then saves its partition,
/// and the progress is read from the backup store.
@Singleton
final class BackupsUseCase extends BackupCatalog {
  /// A partition may be without a leader, or without room on its disk, for a while.
  private static final int MOST_ATTEMPTS = 30;

  private static final long PAUSE_MS = 1_000;

  private final PartitionBroadcast partitions;
  private final Membership membership;
  private final BackupStore store;
  private final OwnCluster own;
  private final StoreOwnership ownership;
  private final TrustedClock clock;
  private final Scheduler scheduler;

  @Inject
  BackupsUseCase(
      PartitionBroadcast partitions,
      Membership membership,
      BackupStore store,
      ShippedLogs logs,
      OwnCluster own,
      StoreOwnership ownership,
      TrustedClock clock,
      Scheduler scheduler) {
    super(store, logs, clock::nowMs, own);
    this.partitions = partitions;
    this.membership = membership;
    this.store = store;
    this.own = own;
    this.ownership = ownership;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  StoreOwnership ownership() {
    return ownership;
  }

  @Override
  public CompletionStage<Optional<String>> writerId() {
    return later(() -> Optional.ofNullable(ownership.current()).map(Confirmation::clusterId));
  }

  @Override
  public CompletionStage<Void> recordErasure(ErasureRecord erasure) {
    // A restore of the original must not apply the erasures of its copy.
    return later(() -> Optional.ofNullable(ownership.await()))
        .thenCompose(_ -> super.recordErasure(erasure));
  }

  @Override
  public CompletionStage<Void> take(long backupId) {
    return later(() -> begin(backupId, false))
        .thenAccept(
            obstacle -> {
              if (obstacle.isPresent()) throw obstacle.get().refusal(backupId);
            });
  }

  @Override
  public CompletionStage<Long> takeAutomatic(long lowestId) {
    return later(() -> beginNext(lowestId, true));
  }

  @Override
  public CompletionStage<Long> takeNext() {
    return later(() -> beginNext(clock.nowMs() / 1_000, false));
  }

  /// Like [#takeAutomatic], but waits until the backup has begun.
  ///
  /// @return 0 if another backup is in progress
  long takeScheduled() {
    try {
      return now(() -> beginNext(clock.nowMs() / 1_000, true));
    } catch (BackupException e) {
      if (e.reason() == Reason.ID_TAKEN) return 0;
      throw e;
    }
  }

  /// An existing backup that prevents a new backup from using the requested ID.
  private record Obstacle(long id, Kind kind) {
    enum Kind {
      NEWER,
      FOREIGN,
      IN_PROGRESS
    }

    BackupException refusal(long wanted) {
      return new BackupException(
          Reason.ID_TAKEN,
          switch (kind) {
            case NEWER ->
                "Expected a backup id higher than the latest one (%d), but it is %d"
                    .formatted(id, wanted);
            case FOREIGN ->
                "Expected a backup id that is not in the store, but another cluster has a backup %d. Choose a higher id, or omit it"
                    .formatted(id);
            case IN_PROGRESS -> "Expected no backup to be in progress, but %d is".formatted(id);
          });
    }
  }

  private long beginNext(long lowestId, boolean isAutomatic) throws IOException {
    for (long backupId = lowestId; ; ) {
      Obstacle obstacle = begin(backupId, isAutomatic).orElse(null);
      if (obstacle == null) return backupId;
      if (obstacle.kind() == Obstacle.Kind.IN_PROGRESS) throw obstacle.refusal(backupId);
      backupId = Math.max(backupId, obstacle.id() + 1);
    }
  }

  /// The newest backup of this cluster that passes a test, `null` if there is none.
  @Nullable Backup lastOwn(Predicate<Backup> test) throws IOException {
    for (long id : store.ids().reversed()) {
      Backup backup = store.find(id);
      if (backup != null && test.test(backup) && own.hasTaken(backup)) return backup;
    }
    return null;
  }

  private boolean isInProgress(@Nullable Backup backup) {
    return backup != null
        && !BackupReports.isFromFuture(backup, clock.nowMs())
        && report(backup).state() == State.IN_PROGRESS;
  }

  /// Starts a backup. Returns the obstacle, or empty if the backup has started.
  private Optional<Obstacle> begin(long backupId, boolean isAutomatic) throws IOException {
    if (backupId < 1)
      throw new BackupException(
          Reason.INVALID_ID, "Expected an id of 1 or more, but it is %d".formatted(backupId));
    Topology topology = membership.topology();
    int partitionCount = topology.partitionCount();
    if (partitionCount == 0)
      throw new BackupException(
          Reason.UNREACHABLE, "Expected to reach a broker, but none is known yet");
    own.ask();
    ClusterIdentity self = ownership.await();
    if (self != null) own.note(self);
    String clusterId = self == null ? "" : self.id();
    Backup last = lastOwn(_ -> true);
    // A partition that marks the newer backup first never stores its part of the older one.
    if (last != null && isAutomatic && isInProgress(last))
      return Optional.of(new Obstacle(last.id(), Obstacle.Kind.IN_PROGRESS));
    if (last != null && last.id() >= backupId)
      return Optional.of(new Obstacle(last.id(), Obstacle.Kind.NEWER));
    if (!isSettledAt(partitionCount)) throw unsettled();
    if (!store.begin(backupId, partitionCount, topology.layout(), self, isAutomatic)) {
      Backup there = store.find(backupId);
      boolean isOwn = there == null || own.hasTaken(there);
      return Optional.of(
          new Obstacle(backupId, isOwn ? Obstacle.Kind.NEWER : Obstacle.Kind.FOREIGN));
    }
    // Of two brokers that got here at once, at least one sees the other's backup.
    Backup rival = isAutomatic ? lastOwn(each -> each.id() != backupId) : null;
    if (rival != null && isInProgress(rival)) {
      store.delete(backupId, clusterId);
      return Optional.of(new Obstacle(rival.id(), Obstacle.Kind.IN_PROGRESS));
    }
    BackupMarked first = markFirst(backupId, clusterId);
    if (!first.isNew()) {
      // A broker of an earlier release may just have begun the same backup.
      if (first.backupId() > backupId || self != null) store.delete(backupId, clusterId);
      return Optional.of(new Obstacle(first.backupId(), Obstacle.Kind.NEWER));
    }
    if (!isSettledAt(partitionCount)) {
      store.delete(backupId, clusterId);
      throw unsettled();
    }
    for (int partition = 2; partition <= partitionCount; partition++) mark(backupId, partition, 1);
    return Optional.empty();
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

  private BackupMarked markFirst(long backupId, String clusterId) throws IOException {
    try {
      return partitions.ask(1, new MarkBackup(backupId), BackupMarked.class).join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof UnreachableException)) throw e;
      // The mark may have been written. Then this ID is used up, and the next one will work.
      store.delete(backupId, clusterId);
      throw new BackupException(Reason.UNREACHABLE, String.valueOf(e.getCause().getMessage()));
    }
  }

  /// Retries a failed mark. A partition that is not reached gets it with another's next message.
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
}
