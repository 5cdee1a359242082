package io.skep.adapter.history.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/// Where the local files begin. Process instances leave them in the order in which they ended, so
/// what ended before the first that is there is elsewhere, and the rest is here. A search in both
/// finds each once.
///
/// @param endMs when the first ended that is here, epoch milliseconds; [Long#MAX_VALUE] if none is
/// @param instanceKey of that instance
/// @param decisionId of the first decision that no process has asked for; they go in the order of
///   their numbers
/// @param removals what was deleted and may still be there
public record LocalStart(long endMs, long instanceKey, long decisionId, List<Removal> removals) {

  /// Reads it, within the transaction that reads the rest.
  public static LocalStart read(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      long endMs = Long.MAX_VALUE;
      long instanceKey = Long.MAX_VALUE;
      // 0 says that it was deleted.
      try (ResultSet first =
          statement.executeQuery(
              "SELECT endDate, id FROM process_instance WHERE endDate > 0"
                  + " ORDER BY endDate, id LIMIT 1")) {
        if (first.next()) {
          endMs = first.getLong(1);
          instanceKey = first.getLong(2);
        }
      }
      long decisionId = Long.MAX_VALUE;
      try (ResultSet first =
          statement.executeQuery(
              "SELECT id FROM decision_instance WHERE processInstanceKey IS NULL"
                  + " ORDER BY id LIMIT 1")) {
        if (first.next()) decisionId = first.getLong(1);
      }
      return new LocalStart(endMs, instanceKey, decisionId, Removals.read(connection));
    }
  }
}
