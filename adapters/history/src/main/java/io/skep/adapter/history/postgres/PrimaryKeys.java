package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds primary keys to tables that an earlier version created without them. A table that is
/// published for logical replication rejects deletions unless it has one.
///
/// The time this takes grows with the tables. Searches continue meanwhile, but moves wait for the
/// table that is being indexed.
final class PrimaryKeys {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryKeys.class);

  private static final String KEYS =
      "SELECT conname FROM pg_constraint WHERE contype = 'p' AND conrelid = ?::regclass";

  /// The SQL state class for duplicate keys.
  private static final String DUPLICATES = "23";

  /// An index build that fails at its end is expensive, so it is retried only after this delay.
  private static final long RETRY_NANOS = 3_600_000_000_000L;

  private final PostgresConnections connections;
  private final ReentrantLock atWork = new ReentrantLock();
  private boolean isDone;
  private @Nullable SQLException duplicates;
  private long failedNanos;

  PrimaryKeys(PostgresConnections connections) {
    this.connections = connections;
  }

  /// Adds the missing primary keys, unless another thread or broker is already doing so.
  ///
  /// @throws SQLException for the first table with duplicate keys; the others still get their keys
  void add() throws SQLException {
    if (!atWork.tryLock()) return;
    try {
      if (duplicates != null && System.nanoTime() - failedNanos < RETRY_NANOS) throw duplicates;
      duplicates = null;
      if (!isDone) isDone = addAll();
    } finally {
      atWork.unlock();
    }
  }

  private boolean addAll() throws SQLException {
    for (Entity entity : PostgresTable.ENTITIES) {
      try {
        if (!connections.write(PostgresConnections.LONG_MS, connection -> add(connection, entity)))
          return false;
      } catch (SQLException e) {
        if (!String.valueOf(e.getSQLState()).startsWith(DUPLICATES)) throw e;
        if (duplicates == null) duplicates = e;
        failedNanos = System.nanoTime();
      }
    }
    if (duplicates != null) throw duplicates;
    return true;
  }

  /// Returns whether the table has a primary key now.
  private boolean add(Connection connection, Entity entity) throws SQLException {
    String table = connections.tables().of(entity);
    if (!PostgresConnections.tryLockUpkeep(connection)) return false;
    if (!PostgresSchema.names(connection, KEYS, table).isEmpty()) return true;
    LOG.info("Adding a primary key to the table {} in PostgreSQL", table);
    // Building the index separately blocks only writers.
    Statements.execute(
        connection,
        ("CREATE UNIQUE INDEX %1$s_new ON %2$s(%3$s); DROP INDEX IF EXISTS %1$s;"
                + " ALTER TABLE %2$s ADD CONSTRAINT %1$s PRIMARY KEY USING INDEX %1$s_new")
            .formatted(PostgresTable.keyIndex(table), table, PostgresTable.primaryKey(entity)));
    return true;
  }
}
