package io.skep.adapter.history.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.harness.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A PostgreSQL primary with an asynchronous standby, both on 127.0.0.1.
public final class PostgresPair implements AutoCloseable {
  /// The variable in which `.ci/postgres` names the directory of PostgreSQL's programs.
  public static final String PROGRAMS = "POSTGRES_BIN";

  /// PostgreSQL refuses to serve root.
  private static final List<String> AS_USER =
      System.getProperty("user.name").equals("root")
          ? List.of("runuser", "-u", "postgres", "--")
          : List.of();

  private final Path directory;
  private final int[] ports = new int[2];
  private int primary;

  public PostgresPair() throws IOException, InterruptedException {
    directory = Path.of(run("mktemp", "-d").strip());
    try (var first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ports[0] = first.getLocalPort();
      ports[1] = second.getLocalPort();
    }
    program("initdb", "-D", data(0), "-U", "skep", "-A", "trust", "-E", "UTF8", "--locale=C", "-N");
    start(0);
    addStandby();
  }

  /// Lists both servers, always in the same order.
  public PostgresSettings settings() {
    String url =
        "jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/postgres".formatted(ports[0], ports[1]);
    return new PostgresSettings(url, "skep", "", null);
  }

  /// Replaces the other server by a new standby of the primary.
  public void addStandby() throws IOException, InterruptedException {
    String data = data(1 - primary);
    run("rm", "-rf", data);
    String from = "host=127.0.0.1 user=skep port=" + ports[primary];
    program("pg_basebackup", "-d", from, "-D", data, "-RN", "-c", "fast", "--no-manifest");
    start(1 - primary);
  }

  /// Ends the standby's replication, so that it falls behind.
  public void cutOffStandby() throws SQLException {
    text(1 - primary, "ALTER SYSTEM SET primary_conninfo = ''");
    text(1 - primary, "SELECT pg_reload_conf()");
  }

  /// Kills the primary, and promotes the standby.
  public void failOver() throws IOException, InterruptedException, SQLException {
    stop(primary);
    primary = 1 - primary;
    text(primary, "SELECT pg_promote(false)");
    Await.within(Duration.ofMinutes(1))
        .until("the promotion", () -> text(primary, "SELECT pg_is_in_recovery()").equals("f"));
  }

  /// What a statement gives on the primary, in its first row and column.
  public String text(String sql) throws SQLException {
    return text(primary, sql);
  }

  private String text(int server, String sql) throws SQLException {
    String url = "jdbc:postgresql://127.0.0.1:%d/postgres".formatted(ports[server]);
    try (Connection connection = DriverManager.getConnection(url, "skep", "");
        Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) return "";
      try (ResultSet found = statement.getResultSet()) {
        return found.next() ? found.getString(1) : "";
      }
    }
  }

  private String data(int server) {
    return directory.resolve("data" + server).toString();
  }

  private void start(int server) throws IOException, InterruptedException {
    String options = "-h 127.0.0.1 -k '' -c fsync=off -c shared_buffers=16MB -p " + ports[server];
    program("pg_ctl", "start", "-D", data(server), "-l", data(server) + ".log", "-o", options);
  }

  private void stop(int server) throws IOException, InterruptedException {
    if (Files.exists(Path.of(data(server), "postmaster.pid")))
      program("pg_ctl", "stop", "-D", data(server), "-m", "immediate");
  }

  private static void program(String name, String... arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(System.getenv(PROGRAMS) + "/" + name));
    command.addAll(List.of(arguments));
    run(command.toArray(String[]::new));
  }

  private static String run(String... words) throws IOException, InterruptedException {
    var command = new ArrayList<>(AS_USER);
    command.addAll(List.of(words));
    Process process =
        new ProcessBuilder(command)
            .directory(Path.of("/").toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) throw new IOException(command + " has failed: " + output);
    return output;
  }

  @Override
  public void close() throws IOException {
    try {
      stop(0);
      stop(1);
      run("rm", "-rf", directory.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }
}
