package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The writer sums a file of an earlier release in steps, while it takes turns.
class SumsCatchUpTest {
  private static final int OLD_JOBS = 30_000;

  @TempDir private Path directory;

  @Test
  void shouldContinueAfterARestartAndCountExactlyMeanwhile() throws Exception {
    // given: one job of the engine, and many behind it, in a file without sums
    var engine = new EngineFixture();
    var turns = new ArrayList<Turn>();
    engine.onStep(
        step ->
            turns.add(
                new Turn(
                    engine.engine().position(), engine.nowMs(), List.copyOf(step.events()), null)));
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.create("order");
    var settings = new HistorySettings(true, directory, Duration.ofDays(1), 1_000);
    var database = new Database(directory.resolve("1.db"));
    Connection former = database.openForWriting();
    try (var writer = new IndexWriter(1, database, former, settings, DescribedFiles.READER)) {
      write(writer, turns);
      Statements.execute(former, "DROP TABLE job_sum");
      Statements.execute(
          former,
          ("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)"
                  + " INSERT INTO job(id, state) SELECT id + 1000 + i, 0 FROM n, (SELECT id FROM job)")
              .formatted(OLD_JOBS));
    }

    // when: the first step is done
    try (var writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER)) {
      assertEquals(0, summed(database));
      writer.sum();

      // then
      assertTrue(writer.areSumsBehind());
      assertEquals(20_000, summed(database));
      assertEquals(Set.of(group("CREATED", OLD_JOBS + 1)), byState(database));
    }

    // when: a summed job changes, and all turns are replayed
    engine.work("pay");
    try (var writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER)) {
      write(writer, turns);
      writer.sum();

      // then: all but the newest are summed
      assertFalse(writer.areSumsBehind());
      assertEquals(OLD_JOBS + 1 - 2_000, summed(database));
      assertEquals(Set.of(group("CREATED", OLD_JOBS), group("COMPLETED", 1)), byState(database));
    }
  }

  private static void write(IndexWriter writer, List<Turn> turns) throws SQLException {
    for (Turn turn : turns) writer.take(turn);
    writer.write(false);
  }

  private static Tally.Group group(String state, long count) {
    return new Tally.Group(List.of(state), count);
  }

  private static long summed(Database database) throws SQLException {
    try (Connection connection = database.openForReading()) {
      return Statements.number(connection, "SELECT sum(items) FROM job_sum");
    }
  }

  private static Set<Tally.Group> byState(Database database) throws SQLException {
    try (Connection connection = database.openForReading()) {
      var tally = new Tally(Entity.JOB, Condition.ALWAYS, List.of(JobFields.STATE), null);
      return Set.copyOf(new Searcher(connection).count(tally));
    }
  }
}
