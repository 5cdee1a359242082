package io.skep.adapter.history.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// Removes the entries of deleted variables from the [ValueIndex], cycling through its blocks.
final class ValueCleaning {
  /// One block is cleaned per this many deleted variables. That is twice as often as needed to keep
  /// up, because some blocks have few entries left.
  private static final int VARIABLES_A_BLOCK = 4_096;

  private final PreparedStatement next;
  private final PreparedStatement clean;
  private long block;
  private long removed;

  ValueCleaning(Connection connection) throws SQLException {
    next =
        connection.prepareStatement(
            "SELECT min(block) FROM " + ValueIndex.TABLE + " WHERE block > ?");
    clean =
        connection.prepareStatement(
            "DELETE FROM "
                + ValueIndex.TABLE
                + " WHERE block = ? AND NOT EXISTS(SELECT 1 FROM variable v WHERE v.id = "
                + ValueIndex.TABLE
                + ".id)");
  }

  /// Counts variables that this transaction has deleted, and cleans blocks if that is due.
  void removed(long variables) throws SQLException {
    removed += variables;
    for (; removed >= VARIABLES_A_BLOCK; removed -= VARIABLES_A_BLOCK) {
      next.setLong(1, block);
      try (ResultSet found = next.executeQuery()) {
        // After the last block this is 0, which restarts the cycle.
        block = found.next() ? found.getLong(1) : 0;
      }
      clean.setLong(1, block);
      clean.executeUpdate();
    }
  }
}
