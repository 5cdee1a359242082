package io.skep.port.out.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A partition's log in the backup store, starting at the mark of one backup.
///
/// @param files those that follow the start without a gap, in order
/// @param isBroken whether entries are missing after these files, though they were shipped
public record ShippedLog(ShippedHead head, List<ShippedFile> files, boolean isBroken) {
  /// Reads the head and lists the files.
  ///
  /// @return `null` if nothing was shipped
  /// @throws DamagedLogException if the head is missing or damaged
  public static @Nullable ShippedLog find(ShippedLogs logs, long backupId, int partitionId)
      throws IOException {
    ShippedLog log = list(logs, backupId, partitionId);
    // A listing may skip a file that is written meanwhile.
    return log != null && log.isBroken ? list(logs, backupId, partitionId) : log;
  }

  private static @Nullable ShippedLog list(ShippedLogs logs, long backupId, int partitionId)
      throws IOException {
    ShippedHead head = logs.head(backupId, partitionId);
    List<ShippedFile> all = logs.files(backupId, partitionId);
    if (head == null && all.isEmpty()) return null;
    if (head == null) head = logs.head(backupId, partitionId);
    if (head == null)
      throw new DamagedLogException(
          "Expected the file 'head' in %s, but it is missing: the shipped log is damaged"
              .formatted(logs.locate(backupId, partitionId)));
    var files = new ArrayList<ShippedFile>();
    long last = head.start().index();
    for (ShippedFile file : all) {
      if (file.firstIndex() > last + 1) return new ShippedLog(head, files, true);
      if (file.lastIndex() <= last) continue;
      files.add(file);
      last = file.lastIndex();
    }
    return new ShippedLog(head, files, last < head.lastIndex());
  }

  /// The index of the last entry of the files.
  public long lastIndex() {
    return files.isEmpty() ? head.start().index() : files.getLast().lastIndex();
  }

  /// Until when the files are known to have all entries, epoch milliseconds.
  public long untilMs() {
    long lastMs = files.isEmpty() ? head.start().timeMs() : files.getLast().lastMs();
    return isBroken ? lastMs : Math.max(lastMs, head.untilMs());
  }

  /// The backup whose log continues this one, 0 if there is none.
  public long nextBackupId() {
    return files.isEmpty() ? 0 : files.getLast().nextBackupId();
  }
}
