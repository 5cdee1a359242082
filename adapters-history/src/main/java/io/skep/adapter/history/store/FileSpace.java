package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reclaims the space of dropped rows. SQLite overwrites dropped rows with zeros, see [Database];
/// what is left to do is to empty the write-ahead log, which has former versions of pages, and to
/// give free pages back to the file system. Of the thread that writes, outside of transactions.
public final class FileSpace {
  private static final Logger LOG = LoggerFactory.getLogger(FileSpace.class);

  /// What `PRAGMA auto_vacuum` says of a file that can give pages back.
  private static final int INCREMENTAL = 2;

  /// Up to one in so many pages stay free: new rows are about to need them.
  private static final int PAGES_PER_FREE = 10;

  /// 16 MB, which take some ten milliseconds.
  private static final int PAGES_AT_ONCE = 1_000;

  private final Connection connection;

  /// A crash may have come between a deletion and this.
  private boolean isDue = true;

  public FileSpace(Connection connection) {
    this.connection = connection;
  }

  /// Writes a file of a former version anew, once: it cannot shrink, and its free pages have what
  /// was deleted. Takes as long as a copy does.
  public void upgrade(Database database) throws SQLException {
    if (number("PRAGMA auto_vacuum") == INCREMENTAL) return;
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate("PRAGMA auto_vacuum = INCREMENTAL");
      statement.executeUpdate("VACUUM");
    } catch (SQLException e) {
      LOG.warn(
          "Expected to rewrite '{}', which needs space for two more copies, but: {}. The file keeps its size and still contains deleted data until the broker restarts with enough free space",
          database,
          e.getMessage());
    }
  }

  /// Rows were dropped.
  public void dropped() {
    isDue = true;
  }

  /// Does some of what is due, and waits for no reader.
  ///
  /// @return whether there is more to do
  public boolean tidy() throws SQLException {
    if (!isDue) return false;
    long before = number("PRAGMA freelist_count");
    long spare = number("PRAGMA page_count") / PAGES_PER_FREE;
    long busyMs = number("PRAGMA busy_timeout");
    try (Statement statement = connection.createStatement()) {
      if (before > spare)
        statement.executeUpdate("PRAGMA incremental_vacuum(" + PAGES_AT_ONCE + ")");
      long after = number("PRAGMA freelist_count");
      number("PRAGMA busy_timeout = 0");
      boolean isBusy = number("PRAGMA wal_checkpoint(TRUNCATE)") != 0;
      isDue = isBusy || (after < before && after > spare);
    } finally {
      number("PRAGMA busy_timeout = " + busyMs);
    }
    return isDue;
  }

  private long number(String sql) throws SQLException {
    return Statements.number(connection, sql);
  }
}
