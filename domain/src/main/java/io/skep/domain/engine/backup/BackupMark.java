package io.skep.domain.engine.backup;

import io.skep.domain.engine.backup.BackupEvent.BackupMarked;
import io.skep.domain.engine.store.Journal;

/// The last backup that the partition has marked in its log. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class BackupMark {
  private final Journal journal;
  private final Journal.Undoable marking = (id, _) -> backupId = id;
  private long backupId;

  public BackupMark(Journal journal) {
    this.journal = journal;
  }

  /// 0 if there was none.
  public long backupId() {
    return backupId;
  }

  public void apply(BackupEvent event) {
    switch (event) {
      case BackupMarked(_, long marked) -> {
        journal.note(marking, backupId, null);
        backupId = marked;
      }
    }
  }

  /// Takes what was stored.
  public void restore(long stored) {
    backupId = stored;
  }
}
