package io.skep.adapter.history.retention;

import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Progress;
import java.sql.Connection;
import java.sql.SQLException;

/// What a history contained when a release after 0.5 first opened it. It is stored in the live
/// file, so replicas and backups get it with their copy.
///
/// @param bytes its size then, or the size that release 0.5 inherited if that is larger
/// @param timeMs the time of its last turn then, in epoch milliseconds; 0 for a new history
/// @param isBeforeDiskShare whether no release that enforces the share of the disk had opened it.
///   Release 0.4 kept a million instances, and all decisions and messages, whatever their size
public record InheritedHistory(long bytes, long timeMs, boolean isBeforeDiskShare) {

  /// Stores the current values, unless some are stored. For the connection that writes.
  ///
  /// @param droppedBytes what the upgrade of the schema has taken from the size
  public static void store(Contents files, long droppedBytes) throws SQLException {
    Connection live = files.live();
    if (Progress.INHERITED_TIME.exists(live)) return;
    InheritedHistory now = current(files, droppedBytes);
    Progress.INHERITED_BYTES.write(live, now.bytes);
    Progress.INHERITED_TIME.write(live, now.timeMs);
    Progress.IS_BEFORE_DISK_SHARE.write(live, now.isBeforeDiskShare ? 1 : 0);
  }

  /// The stored values, or the current ones if none are stored yet.
  public static InheritedHistory of(Contents files) throws SQLException {
    Connection live = files.live();
    if (!Progress.INHERITED_TIME.exists(live)) return current(files, 0);
    return new InheritedHistory(
        Progress.INHERITED_BYTES.read(live),
        Progress.INHERITED_TIME.read(live),
        Progress.IS_BEFORE_DISK_SHARE.read(live) == 1);
  }

  private static InheritedHistory current(Contents files, long droppedBytes) throws SQLException {
    // Release 0.5 writes only this row.
    long bytes = Progress.INHERITED_BYTES.read(files.live());
    return new InheritedHistory(
        Math.max(bytes, new ExpiredRows(files).usedBytes() + droppedBytes),
        files.timeMs(),
        bytes == 0);
  }

  /// Whether the files still have an inherited item that a size limit could remove.
  ///
  /// @param withRoots whether called instances are removed only with their roots
  public boolean remainsIn(ExpiredRows rows, boolean withRoots) throws SQLException {
    if (timeMs == 0) return false;
    long beforeMs = timeMs + 1;
    return !rows.instances(beforeMs, 0, withRoots, 1).rows().isEmpty()
        || !rows.withMessages(rows.decisions(beforeMs, 1), beforeMs, 1).rows().isEmpty();
  }
}
