package io.skep.domain.engine.admin.backup;

import io.skep.domain.engine.Event;

/// Events that record a backup's mark or a restore. [BackupMark] applies them.
public sealed interface BackupEvent extends Event {

  /// A backup contains the partition up to the log entry of this event.
  ///
  /// @param key always -1
  /// @param backupId higher than the previous backup's ID
  record BackupMarked(long key, long backupId) implements BackupEvent {}

  /// The key counter has jumped ahead: new keys follow `key`.
  ///
  /// @param backupId the backup that the partition was restored from, 0 if it is new
  record KeysSkipped(long key, long backupId) implements BackupEvent {}
}
