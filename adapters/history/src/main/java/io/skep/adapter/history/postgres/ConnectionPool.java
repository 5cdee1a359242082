package io.skep.adapter.history.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/// HikariCP's pool of connections to the primary. It grows on demand, and closes idle connections.
final class ConnectionPool implements AutoCloseable {
  /// One for each thread that moves or searches.
  private static final int MOST_CONNECTIONS = 8;

  /// How long a caller waits for a connection. The pool keeps trying in the background.
  private static final long WAIT_MS = 5_000;

  private static final long VALID_MS = 2_000;

  /// The least that HikariCP allows.
  private static final long IDLE_MS = 10_000;

  /// After a caller has got no connection, others fail immediately for this long, so that searches
  /// do not queue up during an outage.
  private static final long RETRY_NANOS = 1_000_000_000L;

  /// About 23 days. The driver converts it to milliseconds in an `int`.
  private static final String LONGEST_RECHECK_SECONDS = "2000000";

  private final HikariDataSource pool;
  private volatile @Nullable Failure lastFailure;

  private record Failure(SQLException reason, long atNanos) {}

  /// Creates a pool without connecting.
  ///
  /// @throws SQLException if the URL is malformed
  ConnectionPool(PostgresSettings settings) throws SQLException {
    PostgresUrl url = PostgresUrl.of(settings.url());
    if (!new Driver().acceptsURL(url.rest()))
      throw new SQLException("Expected a PostgreSQL URL, but it is '%s'".formatted(url.address()));
    var config = new HikariConfig();
    config.setPoolName("history-postgres");
    config.setDriverClassName(Driver.class.getName());
    config.setJdbcUrl(url.rest());
    config.setAutoCommit(false);
    config.setMinimumIdle(0);
    config.setMaximumPoolSize(MOST_CONNECTIONS);
    config.setIdleTimeout(IDLE_MS);
    config.setConnectionTimeout(WAIT_MS);
    config.setValidationTimeout(VALID_MS);
    config.setInitializationFailTimeout(-1);
    // The parameters of the URL override these.
    if (!settings.user().isEmpty()) config.addDataSourceProperty("user", settings.user());
    if (!settings.password().isEmpty())
      config.addDataSourceProperty("password", settings.password());
    config.addDataSourceProperty("ApplicationName", "skep");
    config.addDataSourceProperty("connectTimeout", "5");
    config.addDataSourceProperty("loginTimeout", "30");
    config.addDataSourceProperty("tcpKeepAlive", "true");
    config.addDataSourceProperty("prepareThreshold", "0");
    // A single host that is read-only can still be searched.
    if (url.hasSeveralHosts()) findPrimary(config, url);
    pool = new HikariDataSource(config);
  }

  private static void findPrimary(HikariConfig config, PostgresUrl url) {
    config.addDataSourceProperty("targetServerType", "primary");
    // A host that accepts connections but does not answer would keep the driver from the next one.
    // This limits only the login, because each transaction sets its own timeout.
    config.addDataSourceProperty("socketTimeout", "5");
    // Otherwise each new connection would wait for a dead host again. Once the known primary
    // fails, the driver tries all hosts anyway, unless the URL lets it settle for a standby.
    config.addDataSourceProperty(
        "hostRecheckSeconds", url.acceptsStandby() ? "2" : LONGEST_RECHECK_SECONDS);
  }

  /// Borrows a connection. Close it or [#discard] it.
  Connection take() throws SQLException {
    Failure last = lastFailure;
    if (last != null
        && System.nanoTime() - last.atNanos < RETRY_NANOS
        && pool.getHikariPoolMXBean().getTotalConnections() == 0)
      throw new SQLException(last.reason.getMessage(), last.reason);
    try {
      return pool.getConnection();
    } catch (SQLException e) {
      // The pool's own message differs with each attempt, and hides the reason.
      SQLException reason = e.getCause() instanceof SQLException cause ? cause : e;
      lastFailure = new Failure(reason, System.nanoTime());
      throw reason;
    }
  }

  /// Closes a borrowed connection instead of returning it.
  void discard(Connection connection) {
    pool.evictConnection(connection);
  }

  /// Closes all connections as soon as they are free.
  void discardAll() {
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  @Override
  public void close() {
    pool.close();
  }
}
