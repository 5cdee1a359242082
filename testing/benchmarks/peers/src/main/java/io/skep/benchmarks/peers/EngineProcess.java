package io.skep.benchmarks.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/// An engine and its load in a JVM of their own. Reads lines such as `task 5`, loads the engine for
/// so many seconds, and answers each with operations per second. The line `fill 1000` creates the
/// waiting orders of the scenario `lasting`, and is answered with [#READY].
final class EngineProcess {
  static final String READY = "ready";
  static final String FILL = "fill";
  private static final int THREADS = 16;
  private static final int FILLING_REPORTED_EVERY_S = 10;

  private EngineProcess() {}

  /// @param arguments name of the engine, URL and user of the database, whether there is a history
  public static void main(String[] arguments) throws Exception {
    PrintStream answers = System.out;
    // Libraries greet there.
    System.setOut(System.err);
    var load = new EngineLoad(THREADS);
    try (var pool = new HikariDataSource()) {
      pool.setJdbcUrl(arguments[1]);
      pool.setUsername(arguments[2]);
      // The load's threads, as many of the engine's own, and some that look for work.
      pool.setMaximumPoolSize(2 * THREADS + 8);
      try (var engine =
          Engine.open(arguments[0], pool, THREADS, Boolean.parseBoolean(arguments[3]), load)) {
        var lasting = engine instanceof OrderEngine it ? new LastingLoad(it, THREADS) : null;
        answers.println(READY);
        var orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String order; (order = orders.readLine()) != null; ) {
          String[] words = order.split(" ");
          int number = Integer.parseInt(words[1]);
          switch (words[0]) {
            case FILL -> {
              fill(lasting, number, pool);
              answers.println(READY);
            }
            case Side.LASTING -> answers.println(lasting.run(number));
            default -> answers.println(load.run(engine, words[0], number));
          }
        }
      }
    }
    System.exit(0);
  }

  private static void fill(LastingLoad load, int waiting, DataSource database)
      throws ExecutionException, InterruptedException, SQLException {
    // Operaton looks for the subtasks of each user task that ends. Its schema has no index for
    // that,
    // so each order would read the tasks of all others.
    execute(
        database, "CREATE INDEX IF NOT EXISTS PEERS_TASK_PARENT ON ACT_RU_TASK (PARENT_TASK_ID_)");
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      timer.scheduleAtFixedRate(
          () ->
              System.err.printf("Filling the peer: %,d of %,d orders wait%n", load.size(), waiting),
          FILLING_REPORTED_EVERY_S,
          FILLING_REPORTED_EVERY_S,
          TimeUnit.SECONDS);
      load.fill(waiting);
    }
    // A database in use has statistics. Without them, its query plans are those for empty tables.
    execute(database, "VACUUM ANALYZE");
  }

  private static void execute(DataSource database, String sql) throws SQLException {
    try (var connection = database.getConnection();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
