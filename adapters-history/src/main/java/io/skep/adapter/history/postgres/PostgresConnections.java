package io.skep.adapter.history.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Properties;
import org.postgresql.Driver;

/// Connections, as many as are used at once. The first one prepares the tables.
final class PostgresConnections implements AutoCloseable {
  /// While the server is away, those who ask are told so at once instead of each trying for itself.
  private static final long RETRY_NANOS = 1_000_000_000L;

  private static final int VALID_SECONDS = 2;

  /// The class of errors that comes of tables that were deleted, or replaced by those of a backup.
  private static final String WRONG_TABLES = "42";

  /// All that write a partition take this lock, together with its number; 0 is for the tables.
  private static final int LOCK = 0x534B4550;

  private static final String SESSION =
      // A broker that dies must not leave its lock behind.
      "SET idle_in_transaction_session_timeout = '60s'; SET lock_timeout = '60s';"
          + " SET tcp_keepalives_idle = 20; SET tcp_keepalives_interval = 10;"
          + " SET tcp_keepalives_count = 3";

  private final PostgresSettings settings;
  private final Deque<Connection> free = new ArrayDeque<>();
  private boolean isPrepared;
  private boolean isClosed;
  private SQLException lastFailure;
  private long failedNanos;

  @FunctionalInterface
  interface Work<T> {
    T with(Connection connection) throws SQLException;
  }

  PostgresConnections(PostgresSettings settings) {
    this.settings = settings;
  }

  /// Does something in a transaction.
  ///
  /// @param timeoutMs for each answer of the server
  <T> T use(int timeoutMs, Work<T> work) throws SQLException {
    Connection connection = take();
    boolean isWell = false;
    try {
      connection.setNetworkTimeout(Runnable::run, timeoutMs);
      T result = work.with(connection);
      connection.commit();
      isWell = true;
      return result;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith(WRONG_TABLES)) prepareAgain();
      throw e;
    } finally {
      giveBack(connection, isWell);
    }
  }

  /// Keeps others from writing the same partition until the transaction ends.
  ///
  /// @param partitionId 0 for the tables themselves
  static void lock(Connection connection, int partitionId) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SELECT pg_advisory_xact_lock(%d, %d)".formatted(LOCK, partitionId));
    }
  }

  private Connection take() throws SQLException {
    while (true) {
      Connection connection;
      synchronized (this) {
        connection = free.poll();
        if (connection == null && lastFailure != null) {
          if (System.nanoTime() - failedNanos < RETRY_NANOS)
            throw new SQLException(lastFailure.getMessage(), lastFailure);
        }
      }
      if (connection == null) return open();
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
    Connection connection = new Driver().connect(settings.url(), properties);
    if (connection == null)
      throw new SQLException(
          "Expected an URL for PostgreSQL, but it is '%s'".formatted(settings.url()));
    try {
      connection.setAutoCommit(false);
      try (Statement statement = connection.createStatement()) {
        statement.execute(SESSION);
      }
      prepare(connection);
      connection.commit();
      return connection;
    } catch (SQLException e) {
      close(connection);
      throw e;
    }
  }

  private void prepare(Connection connection) throws SQLException {
    synchronized (this) {
      if (isPrepared) return;
    }
    lock(connection, 0);
    PostgresSchema.prepare(connection);
    connection.commit();
    synchronized (this) {
      isPrepared = true;
    }
  }

  private synchronized void prepareAgain() {
    isPrepared = false;
  }

  private void giveBack(Connection connection, boolean isWell) {
    synchronized (this) {
      if (isWell && !isClosed) {
        free.push(connection);
        return;
      }
    }
    close(connection);
  }

  /// What went wrong, in one line and without a full stop.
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
      // It is of no use in any case.
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    free.forEach(PostgresConnections::close);
    free.clear();
  }
}
