package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.segment.Segments;
import java.sql.SQLException;

/// What a history contained when a release after 0.5 first opened it. It is stored in the live
/// file, so replicas and backups get it with their copy.
///
/// @param bytes its size then, or the size that release 0.5 inherited if that is larger
/// @param timeMs the time of its last turn then, in epoch milliseconds; 0 for a new history
/// @param isBeforeDiskShare whether no release that enforces the share of the disk had opened it.
///   Release 0.4 kept a million instances, and all decisions and messages, whatever their size
public record InheritedHistory(long bytes, long timeMs, boolean isBeforeDiskShare) {
  /// The rows of the table `progress`. Release 0.5 writes only the first.
  private static final int BYTES_ID = 8;

  private static final int TIME_ID = 11;
  private static final int BEFORE_SHARE_ID = 12;

  /// Stores the current values, unless some are stored. For the connection that writes.
  public static void store(Segments files) throws SQLException {
    if (isStored(files)) return;
    InheritedHistory now = of(files);
    Statements.execute(
        files.live(),
        "INSERT OR REPLACE INTO progress VALUES(%d, %d), (%d, %d), (%d, %b)"
            .formatted(
                BYTES_ID, now.bytes, TIME_ID, now.timeMs, BEFORE_SHARE_ID, now.isBeforeDiskShare));
  }

  /// The stored values, or the current ones if none are stored yet.
  public static InheritedHistory of(Segments files) throws SQLException {
    long bytes = progress(files, BYTES_ID);
    if (isStored(files))
      return new InheritedHistory(
          bytes, progress(files, TIME_ID), progress(files, BEFORE_SHARE_ID) == 1);
    var rows = new ExpiredRows(files);
    return new InheritedHistory(Math.max(bytes, rows.usedBytes()), rows.timeMs(), bytes == 0);
  }

  private static boolean isStored(Segments files) throws SQLException {
    return Statements.number(files.live(), "SELECT 1 FROM progress WHERE id = " + TIME_ID) == 1;
  }

  private static long progress(Segments files, int id) throws SQLException {
    return Statements.number(files.live(), "SELECT position FROM progress WHERE id = " + id);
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
