package io.skep.gateway.backup;

import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedFile;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A partition's shipped log from one backup on, through the marks of later backups.
///
/// @param backupIds of the backups whose logs it consists of, in order
/// @param last the log of the last one
/// @param damage why it ends before the requested time, `null` unless a file is at fault
record LogChain(
    int partitionId,
    ShippedHead.Start start,
    List<Long> backupIds,
    List<ShippedFile> files,
    ShippedLog last,
    @Nullable String damage) {
  /// How late a leader may write its head, in milliseconds.
  static final long GRACE_MS = 5_000;

  /// Follows a log until it passes a time or ends.
  ///
  /// @param toMs epoch milliseconds
  static LogChain follow(
      ShippedLogs logs, long backupId, int partitionId, ShippedLog first, long toMs)
      throws IOException {
    var ids = new ArrayList<>(List.of(backupId));
    var files = new ArrayList<>(first.files());
    ShippedLog last = first;
    String damage = null;
    try {
      while (last.nextBackupId() > ids.getLast() && last.untilMs() <= toMs) {
        ShippedLog next = ShippedLog.find(logs, last.nextBackupId(), partitionId);
        if (next == null || next.head().start().index() != last.lastIndex()) break;
        ids.add(last.nextBackupId());
        last = next;
        files.addAll(next.files());
      }
    } catch (DamagedLogException e) {
      damage = e.getMessage();
    }
    if (last.isBroken() && last.untilMs() <= toMs)
      damage =
          "Expected a file with entry %d in %s, but it is missing: the shipped log is damaged"
              .formatted(last.lastIndex() + 1, logs.locate(ids.getLast(), partitionId));
    return new LogChain(partitionId, first.head().start(), ids, files, last, damage);
  }

  /// See [ShippedLog#untilMs].
  long untilMs() {
    return last.untilMs();
  }

  /// By this time even an idle partition would have written its head again.
  long overdueMs() {
    return untilMs() + patienceMs();
  }

  /// For how many milliseconds a working leader may ship nothing.
  long patienceMs() {
    return last.head().renewalMs() + GRACE_MS;
  }

  /// The backup at whose mark the chain ends although the store has no log that continues it, or 0.
  long openEnd() {
    return last.nextBackupId();
  }
}
