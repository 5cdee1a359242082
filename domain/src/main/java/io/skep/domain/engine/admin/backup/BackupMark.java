package io.skep.domain.engine.admin.backup;

import io.skep.domain.engine.admin.backup.BackupEvent.BackupMarked;
import io.skep.domain.engine.kernel.store.Journal;

/// The last backup that the partition has marked in its log. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class BackupMark {
  private final Journal journal;
  private final Journal.Undoable marking = (id, _) -> backupId = id;
  private final Journal.Undoable skipping = (id, _) -> restoredId = id;
  private long backupId;
  private long restoredId;

  public BackupMark(Journal journal) {
    this.journal = journal;
  }

  /// 0 if there was none.
  public long backupId() {
    return backupId;
  }

  /// The last backup after whose restore keys have leapt ahead, 0 if there was none.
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

  /// Takes what was stored.
  public void restore(long stored) {
    backupId = stored;
  }

  /// Takes what was stored of [#restoredId].
  public void restoreRestoredId(long stored) {
    restoredId = stored;
  }
}
