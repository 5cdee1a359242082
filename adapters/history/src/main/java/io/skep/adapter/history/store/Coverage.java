package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.search.HistoryGap;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/// Reads and records which part of the log a database covers: everything up to a position, except
/// the gaps in its table `gap`.
public final class Coverage {
  private Coverage() {}

  static void createTable(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS gap(afterPosition INTEGER PRIMARY KEY, upToPosition INTEGER,"
            + " fromTime INTEGER, toTime INTEGER)");
  }

  /// Reads the coverage from a database of any version, without changing it.
  public static Stored read(Connection connection) throws SQLException {
    if (!Schema.isKnown(Database.version(connection))) return Stored.NOTHING;
    return new Stored(Progress.POSITION.read(connection), gaps(connection));
  }

  /// Returns the gaps, oldest first.
  public static List<HistoryGap> gaps(Connection connection) throws SQLException {
    var gaps = new ArrayList<HistoryGap>();
    if (Statements.number(connection, "SELECT 1 FROM sqlite_master WHERE name = 'gap'") == 0)
      return List.of();
    Statements.query(
        connection,
        "SELECT afterPosition, upToPosition, fromTime, toTime FROM gap ORDER BY 1",
        row ->
            gaps.add(
                new HistoryGap(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4))));
    return List.copyOf(gaps);
  }

  /// Records a gap, replacing any gap that begins at the same position.
  public static void add(Connection connection, HistoryGap gap) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT OR REPLACE INTO gap VALUES(?, ?, ?, ?)")) {
      insert.setLong(1, gap.after());
      insert.setLong(2, gap.upTo());
      insert.setLong(3, gap.fromMs());
      insert.setLong(4, gap.toMs());
      insert.executeUpdate();
    }
  }

  /// Removes all gaps, because nothing is missing after a purge.
  public static void clear(Connection connection) throws SQLException {
    Statements.execute(connection, "DELETE FROM gap");
  }
}
