package io.skep.domain.engine.admin.backup;

import io.skep.domain.cluster.KeyLeap;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.admin.backup.BackupEvent.BackupMarked;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import java.util.HexFormat;

/// Handles backup commands, which fix the log position that a backup includes.
public final class Backups {
  private Backups() {}

  public static void process(BackupCommand command, Turn turn) {
    switch (command) {
      case MarkBackup(long backupId) -> mark(backupId, turn);
      case BackupCommand.IdentifyCluster() -> identify("", turn);
      case BackupCommand.SeparateCopy(String clusterId) -> identify(clusterId, turn);
      case BackupCommand.SkipKeys(long backupId) -> skipKeys(backupId, turn);
    }
  }

  private static void mark(long backupId, Turn turn) {
    if (backupId < 1) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected a backup with an id of 1 or more, but it is %d".formatted(backupId));
      return;
    }
    long last = turn.state().backupMark().backupId();
    boolean isNew = backupId > last;
    if (isNew) turn.append(new BackupMarked(-1, backupId));
    turn.answer(new Answer.BackupMarked(Math.max(last, backupId), isNew));
  }

  /// @param sharedId an ID that the cluster must not keep
  private static void identify(String sharedId, Turn turn) {
    ClusterIdentity identity = turn.state().settings().get(ClusterIdentity.SETTING);
    BackupMark mark = turn.state().backupMark();
    if (identity.id().isEmpty()
        || identity.id().equals(sharedId)
        || identity.restoredFrom() != mark.restoredId()) {
      String id = HexFormat.of().toHexDigits(turn.seed());
      String lineage = identity.id().isEmpty() ? id : identity.lineage();
      identity =
          new ClusterIdentity(
              id, identity.id(), lineage, mark.restoredId(), turn.machineMs(), mark.backupId());
      turn.append(new SettingChanged<>(-1, ClusterIdentity.SETTING, identity));
    }
    turn.answer(new Answer.ClusterIdentified(identity));
  }

  private static void skipKeys(long backupId, Turn turn) {
    long restoredId = turn.state().backupMark().restoredId();
    if (backupId > restoredId) {
      turn.append(new BackupEvent.KeysSkipped(leap(turn), backupId));
    } else if (backupId == BackupCommand.SkipKeys.NEW_PARTITION
        && turn.has(Feature.KEY_LEAP_OF_NEW_PARTITIONS)) {
      long counter = KeyLeap.behind(Routing.counterOf(turn.lastKey()), turn.machineMs());
      long key = Routing.key(turn.state().partitionId(), counter);
      turn.append(new BackupEvent.KeysSkipped(key, restoredId));
    }
  }

  /// Advances the record position past all that may have been used; see [KeyLeap].
  ///
  /// @return the key that the next event must have, so that the key counter advances too
  public static long leap(Turn turn) {
    long first = Routing.key(turn.state().partitionId(), 0);
    long used = Math.max(turn.lastKey() - first, turn.position());
    long counter = KeyLeap.behind(used, turn.machineMs());
    // History rows and exported documents use positions as their IDs.
    turn.skipPositionsTo(counter);
    return first + counter;
  }
}
