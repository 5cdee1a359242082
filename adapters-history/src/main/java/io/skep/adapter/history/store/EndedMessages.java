package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;

/// Bounds the rows of messages that are no longer kept. The limit is no setting, and goes by the
/// order of the log alone, so all replicas drop the same.
public final class EndedMessages {
  /// So many are kept in each partition.
  public static final int MOST = 100_000;

  private static final String LAST =
      "SELECT max(endNumber) FROM message WHERE endNumber IS NOT NULL";

  private EndedMessages() {}

  /// The highest [io.skep.domain.view.MessageFields#END_NUMBER], 0 if there is none.
  static long lastNumber(Connection connection) throws SQLException {
    return Statements.number(connection, LAST);
  }

  /// Drops those that are too many, within the transaction that is open.
  static void trim(Connection connection) throws SQLException {
    Statements.execute(
        connection, "DELETE FROM message WHERE endNumber <= (%s) - %d".formatted(LAST, MOST));
  }
}
