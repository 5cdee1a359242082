package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;

/// The rows of the live file's table `progress`. An absent row reads as 0. The numbers are stored,
/// and earlier releases use 5, 6 and 15.
public enum Progress {
  /// The position up to which the history has everything but its gaps; 0 during a backfill.
  POSITION(1),
  /// The time of the latest turn, in epoch milliseconds.
  TIME(2),
  /// Counts the syncs, because a transaction that changes no page syncs nothing.
  SYNCS(3),
  /// Equals [#POSITION] if timers and messages are complete. Early releases do not advance it.
  TIMERS_POSITION(4),
  /// When items of a removed partition last arrived, in epoch milliseconds.
  ADOPTED_AT(7),
  /// See [InheritedHistory].
  INHERITED_BYTES(8),
  /// When the last window was closed, in epoch milliseconds; 0 until the cluster packs.
  WINDOW_CLOSED_AT(9),
  /// The number of the open window.
  WINDOW(10),
  INHERITED_TIME(11),
  IS_BEFORE_DISK_SHARE(12),
  /// Counts the transactions that change runs, see [Snapshot].
  GENERATION(13),
  /// The highest number that a run has had.
  LAST_RUN(14),
  /// 1 once [Losses] covers what earlier releases may have removed.
  ARE_LOSSES_RECORDED(16);

  private final int id;

  Progress(int id) {
    this.id = id;
  }

  public long read(Connection live) throws SQLException {
    return Statements.number(live, "SELECT position FROM progress WHERE id = " + id);
  }

  public boolean exists(Connection live) throws SQLException {
    return Statements.number(live, "SELECT 1 FROM progress WHERE id = " + id) == 1;
  }

  public void write(Connection live, long value) throws SQLException {
    Statements.execute(live, "INSERT OR REPLACE INTO progress VALUES(" + id + ", " + value + ")");
  }
}
