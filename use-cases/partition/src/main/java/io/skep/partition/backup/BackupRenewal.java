package io.skep.partition.backup;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.time.Backoff;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.Backups.BackupException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Starts a backup, with backoff, when a partition's log shipping has no backup to start from. Used
/// by the thread of [Shipment] only.
final class BackupRenewal {
  /// One backup serves all partitions, so the others wait this long for partition 1 to start it.
  private static final long OTHERS_DELAY_MS = 5_000;

  private static final Backoff BACKOFF = new Backoff(2_000, 600_000);

  private final ShippingParts parts;
  private boolean isNeeded;
  private long notBeforeNanos;
  private long pauseMs = BACKOFF.firstMs();

  /// Why the last attempt has failed; `null` if it has not.
  private @Nullable IOException failure;

  BackupRenewal(ShippingParts parts) {
    this.parts = parts;
  }

  /// The state of a backup; [Backups.State#DOES_NOT_EXIST] if it has been deleted, even if another
  /// cluster has used its ID since.
  Backups.State stateOf(long backupId) throws IOException {
    try {
      Backups.BackupReport report = await(parts.backup().backups().get().find(backupId));
      return report.isForeign() ? Backups.State.DOES_NOT_EXIST : report.state();
    } catch (BackupException e) {
      if (e.reason() == Backups.Reason.NOT_FOUND) return Backups.State.DOES_NOT_EXIST;
      throw new IOException(e.getMessage(), e);
    }
  }

  /// See [Backups#writerId].
  Optional<String> writerId() throws IOException {
    try {
      return await(parts.backup().backups().get().writerId());
    } catch (BackupException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Resets the backoff, because the partition now has a complete backup to start from.
  void succeeded() {
    isNeeded = false;
    failure = null;
    pauseMs = BACKOFF.firstMs();
  }

  /// Starts a backup, unless one is in progress or the last attempt was too recent.
  ///
  /// @param markedId the last backup marked in the partition's log, which shipping cannot use
  /// @throws IOException also during the pause after a failure, which is no sign of a recovery
  void request(long markedId) throws IOException {
    ClusterLayout layout = parts.replica().layout();
    if (!layout.allowsBackups()
        || parts.partitionId() > layout.partitionCount()
        || !parts.replica().canBeBackedUp()) {
      isNeeded = false;
      return;
    }
    if (!isNeeded) pause(parts.partitionId() == Routing.DEPLOYMENT_PARTITION ? 0 : OTHERS_DELAY_MS);
    isNeeded = true;
    List<LogNotes.Mark> marks = parts.notes().marks(Long.MAX_VALUE);
    if (!marks.isEmpty() && marks.getLast().backupId() > markedId) return;
    if (parts.clock().nanoTime() - notBeforeNanos >= 0) {
      failure = null;
      try {
        take(Math.max(parts.clock().nowMs() / 1_000, markedId + 1));
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) throw failure;
  }

  private void take(long lowestId) throws IOException {
    pause(pauseMs);
    long backupId;
    try {
      backupId = await(parts.backup().backups().get().takeAutomatic(lowestId));
    } catch (BackupException e) {
      if (e.reason() != Backups.Reason.ID_TAKEN) throw new IOException(e.getMessage(), e);
      // Another leader has been faster.
      pause(BACKOFF.firstMs());
      return;
    }
    // Each backup that fails leaves files in the store.
    pauseMs = BACKOFF.after(pauseMs);
    parts
        .operatorLog()
        .info(
            "Backup %d started, because the log of partition %d needs one to be shipped after"
                .formatted(backupId, parts.partitionId()));
  }

  private void pause(long ms) {
    notBeforeNanos = parts.clock().nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private <T> T await(CompletionStage<T> call) {
    try {
      return parts.scheduler().join(call.toCompletableFuture());
    } catch (CompletionException e) {
      throw e.getCause() instanceof BackupException refused ? refused : e;
    }
  }
}
