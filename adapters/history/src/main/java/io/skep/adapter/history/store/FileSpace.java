package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reclaims the space of deleted rows. SQLite overwrites them with zeros, see [Database]. This
/// class also truncates the write-ahead log, which contains old versions of pages, and returns free
/// pages to the file system. Only the writer thread uses it, outside transactions.
public final class FileSpace {
  private static final Logger LOG = LoggerFactory.getLogger(FileSpace.class);

  /// The value of `PRAGMA auto_vacuum` for a file that can shrink.
  private static final int INCREMENTAL = 2;

  /// Up to the page count divided by this number may stay free, because new rows will need them.
  private static final int PAGES_PER_FREE = 10;

  /// 16 MB, which take some ten milliseconds.
  private static final int PAGES_AT_ONCE = 1_000;

  private final Connection connection;

  /// Initially true, because a crash may have happened between a deletion and the cleanup.
  private boolean isDue = true;

  public FileSpace(Connection connection) {
    this.connection = connection;
  }

  /// Rewrites a file of an earlier version once, because it cannot shrink and its free pages
  /// contain deleted data. Takes as long as copying the file.
  public void upgrade(Database database) throws SQLException {
    if (number("PRAGMA auto_vacuum") == INCREMENTAL) return;
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate("PRAGMA auto_vacuum = INCREMENTAL");
      statement.executeUpdate("VACUUM");
    } catch (SQLException e) {
      LOG.warn(
          "Could not rewrite '{}', which needs space for two more copies: {}. The file keeps its size and still contains deleted data until the broker restarts with enough free space",
          database,
          e.getMessage());
    }
  }

  /// The size of a live file without its free pages.
  public static long usedBytes(Connection live) throws SQLException {
    return (Statements.number(live, "PRAGMA page_count")
            - Statements.number(live, "PRAGMA freelist_count"))
        * Statements.number(live, "PRAGMA page_size");
  }

  /// Makes all transactions of a live file durable. Call it outside a transaction.
  public static void sync(Connection live) throws SQLException {
    Statements.execute(live, "PRAGMA synchronous = FULL");
    Progress.SYNCS.write(live, Progress.SYNCS.read(live) + 1);
    Statements.execute(live, "PRAGMA synchronous = NORMAL");
  }

  /// Records that rows were deleted, so that [#tidy] has work.
  public void dropped() {
    isDue = true;
  }

  /// Does one step of the cleanup, without waiting for readers.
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
