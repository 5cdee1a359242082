package io.skep.adapter.history.postgres;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Statements;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/// A pool of PostgreSQL connections, which grows on demand and closes idle connections. The first
/// transaction prepares the tables.
///
/// No setting, lock or named statement outlives a transaction on the server. The server may
/// therefore be a pooler that assigns a different session to each transaction.
final class PostgresConnections implements AutoCloseable {
  /// The timeout for statements that scan whole tables.
  static final long LONG_MS = 6 * 3_600_000L;

  /// The timeout for all other statements.
  static final long SHORT_MS = 120_000;

  /// After a failure to connect, callers fail immediately for this long instead of trying again.
  private static final long RETRY_NANOS = 1_000_000_000L;

  private static final int VALID_SECONDS = 2;

  /// The last connection may stay idle for longer than the pause between two moves.
  private static final long LAST_IDLE_NANOS = 6_000_000_000L;

  /// Other idle connections are closed after this time, which is also the check interval.
  private static final long IDLE_NANOS = 500_000_000L;

  /// How long after a statement's timeout the server counts as unreachable.
  private static final int GRACE_MS = 5_000;

  /// The SQL state class of errors caused by tables that were dropped, or restored from a backup.
  private static final String WRONG_TABLES = "42";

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

  /// The most recently used connection comes first.
  private final Deque<Idle> free = new ArrayDeque<>();

  private boolean isWatched;
  private volatile boolean isPrepared;

  /// The quoted name of the tables' schema, once they are prepared.
  private volatile String schema = "";

  private volatile @Nullable TableNames tables;

  private boolean isClosed;
  private @Nullable SQLException lastFailure;
  private long failedNanos;

  private record Idle(Connection connection, long sinceNanos) {}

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
    Connection connection = take();
    try {
      connection.setAutoCommit(true);
      connection.setNetworkTimeout(Runnable::run, (int) LONG_MS);
      Statements.execute(connection, sql);
    } finally {
      close(connection);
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
    Connection connection = take();
    boolean isWell = false;
    try (var _ = new StatementCancel(connection, cancellation)) {
      if (!isPrepared) prepare(connection);
      begin(connection, mode, Math.min(cancellation.timeoutMs(), LONG_MS));
      T result = work.with(connection);
      connection.commit();
      isWell = true;
      return result;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith(WRONG_TABLES)) isPrepared = false;
      throw e;
    } finally {
      giveBack(connection, isWell && !cancellation.isCancelled());
    }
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

  private Connection take() throws SQLException {
    while (true) {
      Idle idle;
      synchronized (this) {
        idle = free.poll();
        if (idle == null && lastFailure != null) {
          if (System.nanoTime() - failedNanos < RETRY_NANOS)
            throw new SQLException(lastFailure.getMessage(), lastFailure);
        }
      }
      if (idle == null) return open();
      Connection connection = idle.connection;
      // The server may have been restarted.
      if (connection.isValid(VALID_SECONDS)) return connection;
      close(connection);
    }
  }

  private Connection open() throws SQLException {
    try {
      Connection connection = connect();
      synchronized (this) {
        lastFailure = null;
      }
      return connection;
    } catch (SQLException e) {
      synchronized (this) {
        lastFailure = e;
        failedNanos = System.nanoTime();
      }
      throw e;
    }
  }

  private Connection connect() throws SQLException {
    var properties = new Properties();
    if (!settings.user().isEmpty()) properties.setProperty("user", settings.user());
    if (!settings.password().isEmpty()) properties.setProperty("password", settings.password());
    properties.setProperty("ApplicationName", "skep");
    properties.setProperty("connectTimeout", "5");
    properties.setProperty("loginTimeout", "10");
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("prepareThreshold", "0");
    PostgresUrl url = PostgresUrl.of(settings.url());
    Connection connection = new Driver().connect(url.rest(), properties);
    if (connection == null)
      throw new SQLException("Expected a PostgreSQL URL, but it is '%s'".formatted(url.address()));
    connection.setAutoCommit(false);
    return connection;
  }

  private void giveBack(Connection connection, boolean isWell) {
    synchronized (this) {
      if (isWell && !isClosed) {
        free.push(new Idle(connection, System.nanoTime()));
        if (!isWatched) Thread.ofVirtual().name("history-postgres-idle").start(this::closeIdle);
        isWatched = true;
        return;
      }
    }
    close(connection);
  }

  /// Runs as long as the pool has a free connection.
  private void closeIdle() {
    for (boolean isAnyLeft = true; isAnyLeft; ) {
      LockSupport.parkNanos(IDLE_NANOS);
      var idle = new ArrayList<Connection>();
      synchronized (this) {
        while (!free.isEmpty()
            && System.nanoTime() - free.getLast().sinceNanos
                >= (free.size() == 1 ? LAST_IDLE_NANOS : IDLE_NANOS))
          idle.add(free.removeLast().connection);
        isAnyLeft = !free.isEmpty();
        isWatched = isAnyLeft;
      }
      idle.forEach(PostgresConnections::close);
    }
  }

  /// Describes a failure in one line, without a final period.
  static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    String message = String.valueOf(failure.getMessage());
    if (cause != null && cause.getMessage() != null && !message.contains(cause.getMessage()))
      message += " " + cause.getMessage();
    return message.strip().replaceAll("\\s*\n\\s*", " ").replaceAll("\\.$", "");
  }

  private static void close(Connection connection) {
    try {
      connection.close();
    } catch (SQLException _) {
      // The connection is discarded anyway.
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    free.forEach(idle -> close(idle.connection));
    free.clear();
  }
}
