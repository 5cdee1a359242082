package io.skep.adapter.history.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// Removes what [ValueIndex] has of variables that are gone, a block after the other and then from
/// the first again.
final class ValueCleaning {
  /// A block is looked at for so many variables that were removed: twice as often as needed to keep
  /// up, for some blocks have few left.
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

  /// So many variables were removed in this transaction.
  void removed(long variables) throws SQLException {
    removed += variables;
    for (; removed >= VARIABLES_A_BLOCK; removed -= VARIABLES_A_BLOCK) {
      next.setLong(1, block);
      try (ResultSet found = next.executeQuery()) {
        // After the last it is 0, which is before the first.
        block = found.next() ? found.getLong(1) : 0;
      }
      clean.setLong(1, block);
      clean.executeUpdate();
    }
  }
}
