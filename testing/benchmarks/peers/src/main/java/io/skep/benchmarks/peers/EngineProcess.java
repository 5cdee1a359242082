package io.skep.benchmarks.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;

/// An engine and its load in a JVM of their own. Reads lines such as `task 5`, loads the engine for
/// so many seconds, and answers each with operations per second.
final class EngineProcess {
  static final String READY = "ready";
  private static final int THREADS = 16;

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
        answers.println(READY);
        var orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String order; (order = orders.readLine()) != null; ) {
          String[] words = order.split(" ");
          answers.println(load.run(engine, words[0], Integer.parseInt(words[1])));
        }
      }
    }
    System.exit(0);
  }
}
