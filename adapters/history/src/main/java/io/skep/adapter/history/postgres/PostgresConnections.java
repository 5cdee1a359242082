package io.skep.adapter.history.postgres;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Statements;
import io.skep.port.out.OutgoingProxy;
import io.skep.port.out.history.Cancellation;
import java.io.FileNotFoundException;
import java.security.cert.CertPathBuilderException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;

/// Runs transactions on the connections of a [ConnectionPool]. The first one prepares the tables.
///
/// No setting, lock or named statement outlives a transaction on the server. The server may
/// therefore be a pooler that assigns a different session to each transaction.
final class PostgresConnections implements AutoCloseable {
  /// The timeout for statements that scan whole tables.
  static final long LONG_MS = 6 * 3_600_000L;

  /// The timeout for all other statements.
  static final long SHORT_MS = 120_000;

  /// How long after a statement's timeout the server counts as unreachable.
  private static final int GRACE_MS = 5_000;

  /// The SQL state class of errors caused by tables that were dropped, or restored from a backup.
  private static final String WRONG_TABLES = "42";

  /// The SQL state of a write on a standby.
  private static final String READ_ONLY = "25006";

  /// The advisory lock for writers. Its second key is the partition ID, or 0 for the schema.
  private static final int LOCK = 0x534B4550;

  /// Special second keys: for long maintenance work on the tables, and for all writers together.
  private static final int UPKEEP = -1;

  private static final int WRITERS = -2;

  /// The advisory lock for a [TimeRange]. Its second key is the hour at which the range ends.
  private static final int RANGE_LOCK = LOCK + 1;

  /// A broker that dies must not leave its lock behind. Compiling a statement cannot be cancelled.
  private static final String SETTINGS =
      "SET LOCAL idle_in_transaction_session_timeout = '60s'; SET LOCAL lock_timeout = '60s';"
          + " SET LOCAL tcp_keepalives_idle = 20; SET LOCAL tcp_keepalives_interval = 10;"
          + " SET LOCAL tcp_keepalives_count = 3; SET LOCAL jit = off;"
          // Results are fetched in pieces, but always completely.
          + " SET LOCAL cursor_tuple_fraction = 1;"
          + " SELECT set_config('statement_timeout', ?, true),"
          + " set_config('search_path', coalesce(nullif(?, ''), current_setting('search_path')), true)";

  /// Writers wait for a lock, and then have to see what its holder has written.
  private static final String WRITING = "READ COMMITTED";

  private static final String READING = "REPEATABLE READ READ ONLY";

  private final PostgresSettings settings;

  /// `null` until the first connection is needed.
  private @Nullable ConnectionPool pool;

  private volatile boolean isPrepared;

  /// The quoted name of the tables' schema, once they are prepared.
  private volatile String schema = "";

  private volatile @Nullable TableNames tables;

  private boolean isClosed;

  @FunctionalInterface
  interface Work<T> {
    T with(Connection connection) throws SQLException;
  }

  @FunctionalInterface
  interface Change {
    void make(Connection connection) throws SQLException;
  }

  PostgresConnections(PostgresSettings settings) {
    this.settings = settings;
  }

  /// Runs work in a read-write transaction.
  ///
  /// @param timeoutMs for each statement, 1 to [#LONG_MS]
  <T> T write(long timeoutMs, Work<T> work) throws SQLException {
    return use(WRITING, new Cancellation(timeoutMs), work);
  }

  /// Like [#write], without a result.
  void change(long timeoutMs, Change change) throws SQLException {
    write(
        timeoutMs,
        connection -> {
          change.make(connection);
          return true;
        });
  }

  /// Runs a long statement that cannot run in a transaction. No settings apply, so the statement
  /// must qualify names with the [#schema].
  void executeAlone(String sql) throws SQLException {
    ConnectionPool from = pool();
    Connection connection = from.take();
    try {
      connection.setAutoCommit(true);
      connection.setNetworkTimeout(Runnable::run, (int) LONG_MS);
      Statements.execute(connection, sql);
    } finally {
      from.discard(connection);
    }
  }

  /// The quoted name of the tables' schema, after the first transaction.
  String schema() {
    return schema;
  }

  /// The names of the tables, once the first transaction has begun.
  TableNames tables() {
    return requireNonNull(tables);
  }

  /// Takes a [#lock], and returns the names of the tables, which another broker may have changed.
  TableNames lockTables(Connection connection, int partitionId) throws SQLException {
    lock(connection, partitionId);
    return currentTables(connection);
  }

  /// Reads the names of the tables again. Until then, searches use the views with the former names.
  TableNames currentTables(Connection connection) throws SQLException {
    TableNames known = tables();
    TableNames current = known.current(connection);
    if (!current.equals(known)) tables = current;
    return current;
  }

  /// Reads in a transaction, all of whose statements see the same state.
  <T> T read(Cancellation cancellation, Work<T> work) throws SQLException {
    return use(READING, cancellation, work);
  }

  private <T> T use(String mode, Cancellation cancellation, Work<T> work) throws SQLException {
    ConnectionPool from = pool();
    Connection connection = from.take();
    boolean isWell = false;
    try (var _ = new StatementCancel(connection, cancellation)) {
      if (!isPrepared) prepare(connection);
      begin(connection, mode, Math.min(cancellation.timeoutMs(), LONG_MS));
      if (mode.equals(WRITING)) requirePrimary(connection);
      T result = work.with(connection);
      connection.commit();
      isWell = true;
      return result;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith(WRONG_TABLES)) isPrepared = false;
      if (READ_ONLY.equals(e.getSQLState())) from.discardAll();
      throw e;
    } finally {
      if (isWell && !cancellation.isCancelled()) connection.close();
      else from.discard(connection);
    }
  }

  /// A standby may be behind, so a writer must not even compare marks there.
  private static void requirePrimary(Connection connection) throws SQLException {
    if (Statements.number(connection, "SELECT current_setting('transaction_read_only')::bool::int")
        != 0)
      throw new SQLException(
          "Expected a primary, but the server is a standby or read-only: promote it, or list all hosts in skep.broker.history.postgres.url",
          READ_ONLY);
  }

  private void begin(Connection connection, String mode, long timeoutMs) throws SQLException {
    connection.setNetworkTimeout(Runnable::run, (int) timeoutMs + GRACE_MS);
    String begin = "SET TRANSACTION ISOLATION LEVEL " + mode + "; ";
    // Before the snapshot: one that is older than a PartitionDrop would miss the copied rows.
    if (mode.equals(READING))
      begin +=
          "SET LOCAL statement_timeout = %d; LOCK TABLE ONLY %s.%s IN ACCESS SHARE MODE; "
              .formatted(timeoutMs, schema, PartitionCatalog.INSTANCES);
    try (PreparedStatement statement = connection.prepareStatement(begin + SETTINGS)) {
      statement.setString(1, Long.toString(timeoutMs));
      statement.setString(2, PostgresUrl.of(settings.url()).schema());
      statement.execute();
    }
  }

  private void prepare(Connection connection) throws SQLException {
    begin(connection, WRITING, LONG_MS);
    PostgresSchema.check(connection);
    lock(connection, 0);
    tables = PostgresSchema.prepare(connection, settings.isPartitioned());
    Statements.query(
        connection, "SELECT quote_ident(current_schema())", row -> schema = row.getString(1));
    connection.commit();
    isPrepared = true;
  }

  /// Blocks other writers of the same partition until the transaction ends.
  ///
  /// @param partitionId 0 to lock the schema
  static void lock(Connection connection, int partitionId) throws SQLException {
    String lock = "SELECT pg_advisory_xact_lock(%d, %d)".formatted(LOCK, partitionId);
    if (partitionId != 0) lock += ", pg_advisory_xact_lock_shared(%d, %d)".formatted(LOCK, WRITERS);
    Statements.execute(connection, lock);
  }

  /// Waits for the writers of all partitions, and keeps them waiting until the transaction ends.
  static void lockOutWriters(Connection connection) throws SQLException {
    Statements.execute(connection, "SELECT pg_advisory_xact_lock(%d, %d)".formatted(LOCK, WRITERS));
  }

  /// Tries to take the lock for long maintenance work, until the transaction ends.
  static boolean tryLockUpkeep(Connection connection) throws SQLException {
    return tryLock(connection, LOCK, UPKEEP);
  }

  /// Keeps a range from being dropped until the transaction ends.
  static void holdRange(Connection connection, TimeRange range) throws SQLException {
    Statements.execute(
        connection,
        "SELECT pg_advisory_xact_lock_shared(%d, %d)".formatted(RANGE_LOCK, hour(range)));
  }

  /// Tries to lock a range, so that no instance can be added to it until the transaction ends.
  static boolean tryCloseRange(Connection connection, TimeRange range) throws SQLException {
    return tryLock(connection, RANGE_LOCK, hour(range));
  }

  private static int hour(TimeRange range) {
    return (int) (range.toMs() / TimeRange.HOUR_MS);
  }

  private static boolean tryLock(Connection connection, int kind, int number) throws SQLException {
    String lock = "SELECT pg_try_advisory_xact_lock(%d, %d)::int".formatted(kind, number);
    return Statements.number(connection, lock) > 0;
  }

  private synchronized ConnectionPool pool() throws SQLException {
    if (isClosed) throw new SQLException("the broker is stopping");
    if (pool == null) pool = new ConnectionPool(settings);
    return pool;
  }

  /// Describes a failure in one line, without a final period.
  static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    String message = String.valueOf(failure.getMessage());
    if (cause != null && cause.getMessage() != null && !message.contains(cause.getMessage()))
      message += " " + cause.getMessage();
    return message.strip().replaceAll("\\s*\n\\s*", " ").replaceAll("\\.$", "")
        + (lacksAuthority(failure)
            ? ". Add the server's authority to the PEM file in "
                + OutgoingProxy.CA_FILE_KEY
                + ", or in the URL's sslrootcert"
            : "");
  }

  /// Whether the driver found no file of authorities, or not the server's authority in it.
  private static boolean lacksAuthority(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertPathBuilderException) return true;
      if (cause instanceof PSQLException && cause.getCause() instanceof FileNotFoundException)
        return true;
    }
    return false;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (pool != null) pool.close();
  }
}
