package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;

/// Limits the number of rows for messages that are no longer buffered. The limit is not
/// configurable and depends only on the log order, so all replicas delete the same rows.
public final class EndedMessages {
  /// The number of ended messages that each partition keeps.
  public static final int MOST = 100_000;

  private static final String LAST =
      "SELECT max(endNumber) FROM message WHERE endNumber IS NOT NULL";

  private EndedMessages() {}

  /// The highest [io.skep.domain.view.MessageFields#END_NUMBER], 0 if there is none.
  static long lastNumber(Connection connection) throws SQLException {
    return Statements.number(connection, LAST);
  }

  /// Deletes the oldest rows beyond the limit, within the open transaction.
  static void trim(Connection connection) throws SQLException {
    Statements.execute(
        connection, "DELETE FROM message WHERE endNumber <= (%s) - %d".formatted(LAST, MOST));
  }
}
