package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.encoding.Numbered;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/// Stores each [Removal] in the local files while it is pending.
public final class Removals {
  static final String TABLE = "removed";

  private Removals() {}

  static void createTable(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS "
            + TABLE
            + "(kind INTEGER, what INTEGER, PRIMARY KEY(kind, what)) WITHOUT ROWID");
  }

  /// Reads the first pending removals, ordered by kind.
  ///
  /// @param limit the maximum number, or a negative number for all
  public static List<Removal> read(Connection connection, int limit) throws SQLException {
    var removals = new ArrayList<Removal>();
    Statements.query(
        connection,
        "SELECT kind, what FROM %s ORDER BY kind, what LIMIT %d".formatted(TABLE, limit),
        row ->
            removals.add(
                new Removal(Numbered.of(row.getInt(1), Removal.Kind.values()), row.getLong(2))));
    return removals;
  }

  /// Stores pending removals, within the open transaction.
  public static void add(Connection connection, List<Removal> removals) throws SQLException {
    run(connection, "INSERT OR IGNORE INTO " + TABLE + " VALUES(?, ?)", removals);
  }

  /// Deletes the removals that have been applied to PostgreSQL.
  public static void done(Connection connection, List<Removal> removals) throws SQLException {
    run(connection, "DELETE FROM " + TABLE + " WHERE kind = ? AND what = ?", removals);
  }

  private static void run(Connection connection, String sql, List<Removal> removals)
      throws SQLException {
    if (removals.isEmpty()) return;
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (Removal removal : removals) {
        statement.setInt(1, removal.kind().number());
        statement.setLong(2, removal.what());
        statement.executeUpdate();
      }
    }
  }
}
