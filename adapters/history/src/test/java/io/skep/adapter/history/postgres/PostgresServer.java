package io.skep.adapter.history.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/// A schema of its own on the server that `.ci/postgres` has started, and a connection to it that
/// can be cut.
public final class PostgresServer implements AutoCloseable {
  /// The port on 127.0.0.1; without it there is no server.
  public static final String PORT = "skep.postgres.port";

  /// The port of a PgBouncer in transaction mode in front of it, with one session for all clients.
  public static final String POOLER_PORT = "skep.pgbouncer.port";

  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  /// The text of a statement that reads a table.
  private static final Pattern QUERY = Pattern.compile("SELECT [^\\x00]* FROM ");

  private final String schema = "test_" + Long.toHexString(System.nanoTime());
  private final ServerSocket door;
  private final List<Socket> open = new ArrayList<>();
  private final AtomicInteger queries = new AtomicInteger();
  private boolean isAway;

  public PostgresServer() throws IOException, SQLException {
    execute("CREATE SCHEMA " + schema);
    door = new ServerSocket(0, 50, HERE);
    Thread.ofVirtual().start(this::serve);
  }

  private void serve() {
    try {
      while (!door.isClosed()) {
        Socket client = door.accept();
        synchronized (this) {
          if (isAway) {
            client.close();
            continue;
          }
          var server = new Socket(HERE, Integer.getInteger(PORT));
          open.addAll(List.of(client, server));
          Thread.ofVirtual().start(() -> passRequests(client, server));
          Thread.ofVirtual().start(() -> pass(server, client));
        }
      }
    } catch (IOException _) {
      // Closed.
    }
  }

  /// The driver waits for each answer, so a read has whole statements unless they are long.
  private void passRequests(Socket from, Socket to) {
    try (from;
        to) {
      var buffer = new byte[1 << 16];
      for (int size; (size = from.getInputStream().read(buffer)) > 0; ) {
        if (QUERY.matcher(new String(buffer, 0, size, StandardCharsets.ISO_8859_1)).find())
          queries.incrementAndGet();
        to.getOutputStream().write(buffer, 0, size);
      }
    } catch (IOException _) {
      // One of them was closed.
    }
  }

  /// How many statements that read a table have been sent with [#settings].
  public int queries() {
    return queries.get();
  }

  /// How many connections that were made with [#settings] are open.
  public synchronized long connections() {
    return open.stream().filter(socket -> !socket.isClosed()).count() / 2;
  }

  private static void pass(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // One of them was closed.
    }
  }

  /// With `true`, closes all connections and refuses new ones until it is called with `false`.
  public synchronized void away(boolean isAway) {
    this.isAway = isAway;
    if (!isAway) return;
    for (Socket each : open) {
      try {
        each.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    open.clear();
  }

  public PostgresSettings settings(Duration keepFor) {
    return new PostgresSettings(url(door.getLocalPort()), "skep", "", keepFor);
  }

  /// For tables without partitions.
  public PostgresSettings plain(Duration keepFor) {
    return new PostgresSettings(url(door.getLocalPort()), "skep", "", keepFor, false, 0);
  }

  /// The way through PgBouncer.
  public PostgresSettings pooled() {
    return new PostgresSettings(url(Integer.getInteger(POOLER_PORT)), "skep", "", null);
  }

  public String schema() {
    return schema;
  }

  private String url(int port) {
    return "jdbc:postgresql://127.0.0.1:%d/postgres?currentSchema=%s".formatted(port, schema);
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url(Integer.getInteger(PORT)), "skep", "");
  }

  public void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /// Copies the rows of all tables, which must have no partitions.
  public void copyTo(String name) throws SQLException {
    eachTable("CREATE TABLE \"copy " + name + " %1$s\" AS TABLE %1$I");
  }

  /// Replaces the rows of all tables by those of a copy.
  public void restoreFrom(String name) throws SQLException {
    eachTable("DELETE FROM %1$I; INSERT INTO %1$I TABLE \"copy " + name + " %1$s\"");
  }

  private void eachTable(String format) throws SQLException {
    execute(
        "DO $$ DECLARE t text; BEGIN FOR t IN SELECT tablename FROM pg_tables"
            + " WHERE schemaname = current_schema() AND tablename NOT LIKE 'copy %'"
            + (" LOOP EXECUTE format('" + format + "', t); END LOOP; END $$"));
  }

  /// What a statement gives in its first row and column.
  public long number(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      return found.next() ? found.getLong(1) : 0;
    }
  }

  @Override
  public void close() throws IOException, SQLException {
    door.close();
    away(true);
    execute("DROP SCHEMA %s CASCADE".formatted(schema));
  }
}
