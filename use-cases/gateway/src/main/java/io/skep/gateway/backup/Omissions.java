package io.skep.gateway.backup;

import static io.skep.gateway.backup.LogChain.GRACE_MS;
import static io.skep.gateway.backup.RestoreRequest.LATEST;
import static io.skep.gateway.backup.RestoreRequest.text;

import io.skep.port.out.backup.BackupStore.Backup;
import io.skep.port.out.backup.BackupStore.Progress;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Finds the data in the store that a planned restore would omit. An omission that may lose work is
/// refused with an [IOException], and any other becomes a warning.
final class Omissions {
  private final StoreContents contents;
  private final ShippedLogs logs;
  private final boolean isAccepted;
  private final List<String> warnings = new ArrayList<>();
  private final List<String> damages = new ArrayList<>();

  /// @param isAccepted whether the operator has named the exact state, so that nothing is refused
  Omissions(StoreContents contents, ShippedLogs logs, boolean isAccepted) {
    this.contents = contents;
    this.logs = logs;
    this.isAccepted = isAccepted;
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  List<String> damages() {
    return List.copyOf(damages);
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  private void refuse(String reason) throws IOException {
    if (!isAccepted)
      throw new IOException("Expected to restore all that the store has, but " + reason);
    warn(reason);
  }

  /// Entries are left out if they depend on what another partition has not shipped. That is normal
  /// within one shipping interval.
  void ofLogs(List<LogChain> chains, List<LogCursor> cursors, long toMs) throws IOException {
    for (int i = 0; i < chains.size(); i++) {
      LogChain chain = chains.get(i);
      long fromMs = cursors.get(i).nextMs();
      if (fromMs == Long.MAX_VALUE) continue;
      long untilMs = Math.min(toMs, chain.files().getLast().lastMs());
      String reason =
          "the changes of partition %d from %s to %s cannot be restored, because the other partitions' logs may lack the messages that go with them"
              .formatted(chain.partitionId(), text(fromMs), text(untilMs));
      if (untilMs - fromMs > chain.patienceMs()) refuse(reason);
      else if (untilMs - fromMs > GRACE_MS) warn(reason);
    }
  }

  /// Accounts for each backup after the chosen one, up to the requested time.
  ///
  /// @param chains empty if the chosen backup has no shipped log
  void ofNewerBackups(
      RestoreRequest request, StoredCluster cluster, Backup chosen, List<LogChain> chains)
      throws IOException {
    var newer = new ArrayList<>(cluster.backups());
    newer.addAll(contents.unknown());
    newer.removeIf(each -> each.createdAt().toEpochMilli() > request.untilMs());
    for (Backup backup : newer) {
      if (backup.id() > chosen.id()) account(backup, request.backupId() != null, chains);
      else if (!cluster.has(backup.id())) damages.add(describe(backup));
    }
    if (request.untilMs() != LATEST) return;
    // The planner has already refused if these entries span more than a few seconds.
    if (chains.isEmpty() && hasEntries(chosen))
      warn("only some partitions have a shipped log after backup " + chosen.id());
    for (LogChain chain : chains) {
      long id = chain.openEnd();
      if (id == 0 || cluster.has(id) || contents.deletions().containsKey(id)) continue;
      refuse(
          "the log of partition %d continues in backup %d, which is missing from the store"
              .formatted(chain.partitionId(), id));
    }
  }

  /// @param isOlderNamed whether the operator has asked for an older backup by its ID
  private void account(Backup backup, boolean isOlderNamed, List<LogChain> chains)
      throws IOException {
    if (isPassed(backup, chains) || (hasFailed(backup) && !hasEntries(backup))) {
      if (backup.isDamaged()) damages.add(describe(backup));
      else if (!backup.isComplete()) warn(describe(backup));
    } else if (backup.isComplete()) {
      String reason = "the shipped log does not lead to the newer backup " + backup.id();
      if (isOlderNamed) warn(reason);
      else refuse(reason);
    } else {
      refuse(describe(backup));
    }
  }

  private static String describe(Backup backup) {
    return "backup %d cannot be restored: %s"
        .formatted(backup.id(), RestorePlanner.problemOf(backup));
  }

  /// Whether the restored logs have all that the backup has. The cluster may have ended when only
  /// some of its partitions had begun it.
  private boolean isPassed(Backup backup, List<LogChain> chains) throws IOException {
    if (chains.isEmpty() || backup.partitionCount() > chains.size()) return false;
    long begunMs = backup.createdAt().toEpochMilli();
    for (LogChain chain : chains) {
      if (chain.backupIds().contains(backup.id())) continue;
      if (backup.isDamaged() || backup.isComplete() || begunMs > chain.overdueMs()) return false;
      if (!logs.files(backup.id(), chain.partitionId()).isEmpty()) return false;
      boolean hasPart =
          backup.parts().stream().anyMatch(p -> p.partitionId() == chain.partitionId());
      if (hasPart && chain.openEnd() != backup.id() && !hasFailed(backup)) return false;
    }
    return true;
  }

  /// Whether the backup is known never to have been complete. A missing file does not prove that.
  private static boolean hasFailed(Backup backup) {
    return !backup.isDamaged()
        && backup.parts().stream().anyMatch(part -> part.progress() != Progress.COMPLETED);
  }

  private boolean hasEntries(Backup backup) throws IOException {
    for (int id = 1; backup.hasLog() && id <= backup.partitionCount(); id++)
      if (!logs.files(backup.id(), id).isEmpty()) return true;
    return false;
  }
}
