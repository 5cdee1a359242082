package io.skep.domain.engine.admin.backup;

import io.skep.domain.engine.Event;

/// Events of backups.
public sealed interface BackupEvent extends Event {

  /// A backup holds the partition up to the log entry that this belongs to.
  ///
  /// @param key always -1
  /// @param backupId higher than that of the one before
  record BackupMarked(long key, long backupId) implements BackupEvent {}

  /// Keys go on behind this one.
  ///
  /// @param backupId of the backup that the partition was restored from
  record KeysSkipped(long key, long backupId) implements BackupEvent {}
}
