package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.ExpiredRows;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.view.Entity;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;

/// What a leader's look for old rows takes must not grow with the file.
@Tag("slow")
class ExpiredRowsTest {
  private static final int ENDED = 300;
  private static final int RUNNING = 200;

  @TempDir private Path directory;

  @BeforeEach
  void fill() {
    try (var fixture = new HistoryFixture(directory)) {
      fixture.engine.deploy(ModelBuilder.process("quick").start("start").end("end"));
      fixture.engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
      // The texts differ, because the history stores equal ones once.
      String variables = "{\"text\":\"" + "x".repeat(7_000) + "%d\"}";
      for (int i = 0; i < ENDED; i++) fixture.engine.create("quick", variables.formatted(i));
      for (int i = 0; i < RUNNING; i++)
        fixture.engine.create("order", variables.formatted(ENDED + i));
      assertEquals(ENDED + RUNNING, fixture.all(Entity.PROCESS_INSTANCE).size());
    }
  }

  private Connection open() throws SQLException, IOException {
    return new Database(directory.resolve("partition-1.db")).openForWriting();
  }

  @Test
  void shouldKnowTheSurplusWithoutALookAtEachInstance() throws Exception {
    try (Connection connection = open()) {
      // given
      var rows = new ExpiredRows(connection);
      var steps =
          new ProgressHandler() {
            int count;

            @Override
            protected int progress() {
              count++;
              return 0;
            }
          };
      // The first statement reads the schema.
      rows.position();
      ProgressHandler.setHandler(connection, 1, steps);
      rows.surplus(0, true);
      int few = steps.count;
      try (Statement statement = connection.createStatement()) {
        statement.executeUpdate(
            "INSERT INTO process_instance(id, endDate) SELECT id + 1000000, endDate FROM process_instance");
      }
      steps.count = 0;

      // when
      rows.surplus(0, true);

      // then
      assertTrue(steps.count < few + RUNNING / 2, steps.count + " steps after " + few);
    }
  }

  @Test
  void shouldCountTheSurplusInAFileThatAFormerVersionHasWritten() throws Exception {
    try (Connection connection = open();
        Statement statement = connection.createStatement()) {
      // given
      assertEquals(ENDED - 10, new ExpiredRows(connection).surplus(10, true));

      // when
      statement.executeUpdate("DROP INDEX process_instance_place");
      statement.executeUpdate("UPDATE instance_count SET instances = 1000");

      // then
      assertEquals(ENDED - 10, new ExpiredRows(connection).surplus(10, true));
    }
  }

  @Test
  void shouldEstimateHowManyInstancesOccupyANumberOfBytes() throws Exception {
    try (Connection connection = open()) {
      // given: each takes 7,000 bytes, and its share of empty tables
      var rows = new ExpiredRows(connection);

      // when
      long instances = rows.instancesIn(1_000_000);

      // then
      assertTrue(instances > 70 && instances < 143, instances + " instances");
      assertEquals(1, rows.instancesIn(1));
      assertEquals(Long.MAX_VALUE, rows.instancesIn(100_000_000));
    }
  }
}
