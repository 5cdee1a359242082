package io.skep.gateway.backup;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.BackupStore.Backup;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Deletes a cluster's own backups when they are too old or too many. It touches no others, not
/// even those of the cluster that this one was restored from: that one may still be running.
public record BackupRetention(BackupPlan plan, BackupStore store, OperatorLog log) {

  /// Deletes expired backups, and the remnants of earlier deletions.
  ///
  /// @param nowMs epoch milliseconds
  /// @param settledMs the time from which ages count, see [io.skep.port.out.TrustedClock#settledMs]
  /// @return why a backup could not be deleted; empty if all deletions succeeded
  /// @throws IOException if the store fails otherwise
  public String apply(StoreContents contents, StoredCluster own, long nowMs, long settledMs)
      throws IOException {
    var due = new ArrayList<Long>();
    for (Backup remnant : contents.remnants())
      if (isOwnRemnant(remnant, contents, own.id())) due.add(remnant.id());
    // The copy may be the real cluster, if it was stopped while this one started.
    long sharedId = contents.lastSharedWithCopy(own);
    if (plan.forgets() && !own.hasOnlyPresumedBackups())
      for (long id : oldBackups(own.backups(), nowMs, settledMs)) if (id > sharedId) due.add(id);
    // Keep the first backup as evidence that the cluster lost data. Without it, the backups from
    // before the loss would expire.
    if (contents.hasLostData(own)) due.remove(Long.valueOf(own.backups().getFirst().id()));
    String refusal = "";
    for (long id : due) {
      try {
        store.delete(id, own.id());
        if (own.has(id)) log.info("Backup %d was deleted by the retention policy".formatted(id));
      } catch (IOException e) {
        // The backup may be locked. That must not block other deletions or the next backup.
        if (refusal.isEmpty())
          refusal =
              "Expected to delete old backup %d, but: %s. Retrying within an hour"
                  .formatted(id, e.getMessage());
      }
    }
    try {
      store.deleteUnusedFiles();
    } catch (IOException e) {
      if (refusal.isEmpty())
        refusal =
            "Expected to delete the files that no backup uses, but: %s. Retrying within an hour"
                .formatted(e.getMessage());
    }
    // No shipped log leads to a backup before the first one.
    long firstId = own.backups().isEmpty() ? 0 : own.backups().getFirst().id();
    for (var each : contents.deletions().entrySet())
      if (each.getValue().contains(own.id())
          && each.getKey() < firstId
          && !due.contains(each.getKey())) store.forgetDeletion(each.getKey(), own.id());
    return refusal;
  }

  private static boolean isOwnRemnant(Backup remnant, StoreContents contents, String ownId) {
    ClusterIdentity owner = remnant.cluster();
    return contents.deletions().getOrDefault(remnant.id(), Set.of()).contains(ownId)
        && (owner == null || owner.id().equals(ownId));
  }

  /// The ids of the backups that are to be deleted, highest first.
  private List<Long> oldBackups(List<Backup> backups, long nowMs, long settledMs) {
    var old = new ArrayList<Long>();
    // Failed backups whose shipped log an earlier backup may need.
    var links = new ArrayList<Long>();
    Backup newer = null;
    int kept = 0;
    int keptAutomatic = 0;
    boolean isLast = true;
    boolean isBeyondRetention = false;
    for (Backup backup : backups.reversed()) {
      State state = BackupReports.of(backup, nowMs).state();
      boolean isMisdated = BackupReports.isFromFuture(backup, nowMs);
      boolean isApart = plan.countsAutomaticApart() && backup.isAutomatic();
      boolean isOld =
          switch (state) {
            case IN_PROGRESS -> false;
            // Ids show the order: a misdated backup is old once one that was taken after it is.
            case COMPLETED ->
                isMisdated
                    ? isBeyondRetention
                    : isOld(backup, newer, isApart ? keptAutomatic++ : kept++, settledMs);
            // A damaged backup may lack only a history file, or a file that reappears. Among other
            // failed backups, the last one is kept so that the operator can see why it failed.
            case FAILED, INCOMPLETE, DOES_NOT_EXIST ->
                backup.isDamaged() ? isOldDamaged(backup, newer, kept, settledMs) : !isLast;
          };
      isLast = false;
      isBeyondRetention |= isOld && state == State.COMPLETED;
      if (isOld) old.add(backup.id());
      if (state != State.COMPLETED) {
        if (backup.hasLog()) links.add(backup.id());
      } else if (!isMisdated) {
        if (!isOld) old.removeAll(links);
        newer = backup;
      }
    }
    return old;
  }

  /// Without its description a backup has no date, but it is older than the next one.
  private boolean isOldDamaged(Backup backup, @Nullable Backup next, int newer, long nowMs) {
    return next != null && isOld(backup.partitionCount() == 0 ? next : backup, next, newer, nowMs);
  }

  /// @param next the next newer backup that can be restored; without one, this backup is kept
  /// @param newer how many newer backups can be restored
  private boolean isOld(Backup backup, @Nullable Backup next, int newer, long nowMs) {
    if (next == null) return false;
    // A shipped log reaches up to the next backup, and any second of the window needs it.
    Instant end = backup.hasLog() ? next.createdAt() : backup.createdAt();
    return (plan.keep() > 0 && newer >= plan.keep())
        || (plan.window() != null && end.plus(plan.window()).toEpochMilli() < nowMs);
  }
}
