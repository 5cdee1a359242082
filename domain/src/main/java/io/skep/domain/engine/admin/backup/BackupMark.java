package io.skep.domain.engine.admin.backup;

import io.skep.domain.engine.admin.backup.BackupEvent.BackupMarked;
import io.skep.domain.engine.kernel.store.Journal;

/// Stores the IDs of the last backup that the partition has marked in its log, and of the last
/// backup that it was restored from. Only [io.skep.domain.engine.State#apply] calls apply.
public final class BackupMark {
  private final Journal journal;
  private final Journal.Undoable marking = (id, _) -> backupId = id;
  private final Journal.Undoable skipping = (id, _) -> restoredId = id;
  private long backupId;
  private long restoredId;

  public BackupMark(Journal journal) {
    this.journal = journal;
  }

  /// The ID of the last marked backup; 0 if there is none.
  public long backupId() {
    return backupId;
  }

  /// The ID of the last restored backup for which keys were skipped; 0 if there is none.
  public long restoredId() {
    return restoredId;
  }

  public void apply(BackupEvent event) {
    switch (event) {
      case BackupMarked(_, long marked) -> {
        journal.note(marking, backupId, null);
        backupId = marked;
      }
      case BackupEvent.KeysSkipped(_, long restored) -> {
        journal.note(skipping, restoredId, null);
        restoredId = restored;
      }
    }
  }

  /// Restores [#backupId] from a snapshot.
  public void restore(long stored) {
    backupId = stored;
  }

  /// Restores [#restoredId] from a snapshot.
  public void restoreRestoredId(long stored) {
    restoredId = stored;
  }
}
