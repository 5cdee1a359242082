package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.store.Database;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a transaction gives to the operating system, which Linux counts for each thread.
class WrittenBytesTest {
  private static final Path COUNTERS = Path.of("/proc/thread-self/io");
  private static final int TASKS = 100;

  @TempDir private Path directory;

  private static long written() throws IOException {
    String counters = Files.readString(COUNTERS);
    return Long.parseLong(counters.replaceAll("(?s).*wchar: (\\d+).*", "$1"));
  }

  @Test
  void shouldWriteToNoFileButItsLog() throws Exception {
    assumeTrue(Files.isReadable(COUNTERS));
    var engine = new EngineFixture();
    var turns = new ArrayList<Turn>();
    engine.onStep(
        step ->
            turns.add(
                new Turn(
                    engine.engine().position(), engine.nowMs(), List.copyOf(step.events()), null)));
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    var settings = new HistorySettings(true, directory, Duration.ofDays(1), 1_000);
    var database = new Database(directory.resolve("1.db"));
    try (var writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER)) {
      // given: an empty log, and what happens in a second at a low rate
      assertFalse(writer.tidy());
      for (int i = 0; i < TASKS; i++) {
        engine.create("order", "{\"number\":%d}".formatted(i));
        engine.work("pay");
      }
      for (Turn turn : turns) writer.take(turn);

      // when
      long before = written();
      writer.write(false);
      long bytes = written() - before;

      // then: a page more at most, for SQLite's index of the log and what the JVM may write
      long logBytes = Files.size(directory.resolve("1.db-wal"));
      assertTrue(bytes < logBytes + 16_384, bytes + " for " + logBytes);
      assertTrue(bytes < TASKS * 10_000, bytes + " bytes");
    }
  }
}
