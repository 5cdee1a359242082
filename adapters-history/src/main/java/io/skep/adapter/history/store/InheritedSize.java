package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.segment.Segments;
import java.sql.SQLException;

/// The size that a history had when it was first opened by a release that limits it to a share of
/// the disk. It is stored in the live file, so replicas and backups get it with their copy.
public final class InheritedSize {
  /// Its row in the table `progress`.
  private static final int ID = 8;

  private InheritedSize() {}

  /// Stores the current size, unless one is stored. For the connection that writes.
  public static void store(Segments files) throws SQLException {
    Statements.execute(
        files.live(), "INSERT OR IGNORE INTO progress VALUES(" + ID + ", " + bytes(files) + ")");
  }

  /// The stored size, or the current one if none is stored yet.
  public static long bytes(Segments files) throws SQLException {
    long stored = Statements.number(files.live(), "SELECT position FROM progress WHERE id = " + ID);
    return stored > 0 ? stored : new ExpiredRows(files).usedBytes();
  }
}
