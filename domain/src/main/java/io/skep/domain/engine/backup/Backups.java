package io.skep.domain.engine.backup;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.backup.BackupEvent.BackupMarked;

/// Decides up to where backups go.
public final class Backups {
  private Backups() {}

  public static void process(BackupCommand command, Turn turn) {
    switch (command) {
      case MarkBackup(long backupId) -> mark(backupId, turn);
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
}
