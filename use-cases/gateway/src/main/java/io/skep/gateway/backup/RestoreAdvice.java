package io.skep.gateway.backup;

import static io.skep.gateway.backup.RestoreRequest.LATEST;

import io.skep.port.out.backup.BackupSource;
import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.DamagedBackupException;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedFile;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Recommends the closest alternative to a restore request that has failed. It reads the files that
/// it recommends, which takes about as long as a restore.
public final class RestoreAdvice {
  /// Backups share files, so all may have the same damage.
  private static final int MAX_BACKUPS_READ = 5;

  private final BackupSource store;
  private final ShippedLogs logs;
  private final RestorePlanner planner;

  /// @param store a source in which a backup with damaged history segments counts as complete
  /// @throws IOException if the store fails
  public RestoreAdvice(BackupSource store, ShippedLogs logs) throws IOException {
    this.store = store;
    this.logs = logs;
    planner = new RestorePlanner(StoreContents.read(store, logs, null), logs);
  }

  /// Returns the request for the newest intact state of the same cluster, or of an ancestor, that
  /// is not later than the requested one; `null` if none was found.
  ///
  /// @throws IOException if the store fails, or the request fits no single cluster
  public @Nullable RestoreRequest nextBest(RestoreRequest failed) throws IOException {
    long toMs = failed.untilMs();
    int read = 0;
    for (Backup backup : candidates(failed)) {
      if (read++ == MAX_BACKUPS_READ) break;
      var damages = new ArrayList<DamagedBackupException>();
      for (int id = 1; id <= backup.partitionCount(); id++)
        damages.addAll(store.partition(backup.id(), id).damages());
      if (!damages.stream().allMatch(DamagedBackupException::isHistorySegment)) continue;
      // Without its log, the named backup is what was asked for.
      boolean isNamed = failed.isBackupOnly() && Objects.equals(failed.backupId(), backup.id());
      RestoreRequest best = failed.from(backup.id(), isNamed ? null : reach(failed, backup, toMs));
      return damages.isEmpty() ? best : best.skippingDamagedHistory();
    }
    return null;
  }

  /// Complete backups, newest first.
  private List<Backup> candidates(RestoreRequest failed) throws IOException {
    var all = new ArrayList<Backup>();
    long highestId = failed.backupId() == null ? Long.MAX_VALUE : failed.backupId();
    for (StoredCluster cluster : planner.lineages().ancestry(planner.clusterOf(failed))) {
      for (Backup backup : cluster.backups().reversed())
        if (backup.isComplete()
            && backup.id() <= highestId
            && isFromBefore(backup, failed.untilMs())) all.add(backup);
      // The parent's later backups contain work that the operator has abandoned.
      highestId = Math.min(highestId, cluster.restoredFrom());
    }
    return all;
  }

  private boolean isFromBefore(Backup backup, long timeMs) throws IOException {
    try {
      return timeMs == LATEST || planner.isFromBefore(backup, timeMs);
    } catch (DamagedLogException _) {
      return true;
    }
  }

  /// The latest time up to which the log after a backup can be restored, `null` if there is none.
  private @Nullable Long reach(RestoreRequest failed, Backup backup, long wantedMs)
      throws IOException {
    long toMs = Math.min(wantedMs, namedMs(failed));
    List<LogChain> chains;
    try {
      chains = planner.chains(backup, toMs);
    } catch (DamagedLogException _) {
      return null;
    }
    long intactMs = toMs;
    long coveredMs = LATEST;
    long newestMs = Long.MIN_VALUE;
    for (LogChain chain : chains) {
      intactMs = Math.min(intactMs, intactUntilMs(chain, toMs));
      coveredMs = Math.min(coveredMs, chain.overdueMs());
      newestMs = Math.max(newestMs, chain.untilMs());
    }
    if (chains.isEmpty()) return null;
    if (intactMs == LATEST && canPlan(failed.from(backup.id(), LATEST))) return LATEST;
    long bestMs = Math.min(intactMs, Math.min(coveredMs, newestMs));
    return canPlan(failed.from(backup.id(), bestMs)) ? bestMs : null;
  }

  /// When the backup began if the request names only that, since it asks for nothing later.
  private long namedMs(RestoreRequest failed) throws IOException {
    Long id = failed.backupId();
    Backup named = id != null && failed.isBackupOnly() ? store.find(id) : null;
    return named == null || named.partitionCount() == 0 ? LATEST : named.createdAt().toEpochMilli();
  }

  private boolean canPlan(RestoreRequest request) {
    try {
      planner.plan(request);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private long intactUntilMs(LogChain chain, long toMs) throws IOException {
    for (ShippedFile file : chain.files()) {
      long fromMs = Math.min(file.firstMs(), file.lastMs());
      if (fromMs > toMs) break;
      try {
        for (ShippedEntry entry : logs.read(file))
          for (var content : entry.documents()) logs.checkDocument(file.backupId(), content);
      } catch (DamagedLogException _) {
        return fromMs - 1;
      }
    }
    return chain.damage() == null ? LATEST : chain.untilMs() - 1;
  }
}
