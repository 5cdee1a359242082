package io.skep.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Path;

/// An engine with a database of its own.
final class EngineSide implements Side {
  private final Postgres database;
  private final Child engine;

  EngineSide(String name, Path folder, boolean history) throws IOException {
    database = new Postgres(folder.resolve(name));
    engine =
        Child.java(
            EngineProcess.class, name, database.url(), Postgres.USER, String.valueOf(history));
    engine.await(EngineProcess.READY);
  }

  /// Creates the orders that wait in the scenario `lasting`, which only Operaton has.
  void fill(int waiting) throws IOException {
    engine.order(EngineProcess.FILL + " " + waiting);
    engine.await(EngineProcess.READY);
  }

  @Override
  public double perSecond(String scenario, int seconds) throws IOException {
    engine.order(scenario + " " + seconds);
    return Double.parseDouble(engine.answer());
  }

  @Override
  public void close() throws IOException {
    engine.close();
    database.close();
  }
}
