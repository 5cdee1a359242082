package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.view.Entity;
import io.skep.harness.Await;
import io.skep.harness.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Dropped rows cannot be read in the files, and take no room.
@Timeout(120)
@Tag("slow")
class DroppedBytesTest {
  @TempDir private Path directory;

  private HistoryFixture fixture(long keepInstances) {
    var fixture =
        new HistoryFixture(
            new HistorySettings(true, directory, Duration.ofDays(36_500), keepInstances));
    fixture.engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    return fixture;
  }

  private static long complete(HistoryFixture fixture, String text) {
    long key = fixture.engine.create("order", "{\"text\":\"%s\"}".formatted(text));
    fixture.engine.work("pay");
    return key;
  }

  private Path file() {
    return directory.resolve("partition-1.db");
  }

  private boolean filesHave(String text) throws IOException {
    var files = new ArrayList<>(List.of(Path.of(file() + "-wal"), file()));
    try {
      var segments = new Database(file()).segments();
      List<String> names = segments.names();
      for (String name : names) files.add(segments.path(name));
      // In the direction in which pages move meanwhile.
      for (Path each : files)
        if (Files.exists(each) && FileText.of(each).contains(text)) return true;
      return !names.equals(segments.names()) && filesHave(text);
    } catch (NoSuchFileException _) {
      // A merge has replaced the file.
      return filesHave(text);
    }
  }

  private static void write(HistoryFixture fixture) {
    assertTrue(fixture.history().secure(1, fixture.position()));
  }

  private static void await(Callable<Boolean> state) throws Exception {
    Await.within(Duration.ofMinutes(2)).until("the condition", state);
  }

  @Test
  void shouldOverwriteWhatAUserDeletes() throws Exception {
    try (var fixture = fixture(1_000)) {
      // given
      var secrets = new ArrayList<BatchItem>();
      for (int i = 0; i < 60; i++) {
        long key = complete(fixture, (i % 3 == 0 ? "secret " : "public ").repeat(1 + i * i));
        if (i % 3 == 0) secrets.add(new BatchItem(key, key));
      }
      write(fixture);
      assertTrue(filesHave("secret"));

      // when
      var work = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
      fixture.engine.process(new BatchCommand.CreateBatch(1, 0, work, secrets));
      fixture.engine.process(new BatchCommand.ContinueBatches());

      // then
      await(() -> !filesHave("secret"));
      assertEquals(40, fixture.all(Entity.VARIABLE).size());
    }
  }

  @Test
  void shouldRemoveEarlierVersionsOfWhatAUserDeletes() throws Exception {
    try (var fixture = fixture(1_000)) {
      // given: values grow after they were written
      var random = new SplittableRandom(1);
      var keys = new ArrayList<Long>();
      for (int i = 0; i < 400; i++) keys.add(fixture.engine.create("order", "{\"text\":1}"));
      for (int round = 0; round < 3; round++) {
        write(fixture);
        for (int i = 0; i < keys.size(); i++) {
          String text = (i % 2 == 0 ? "secret " : "public ").repeat(1 + random.nextInt(60));
          fixture.engine.setVariables(keys.get(i), "{\"text\":\"%s\"}".formatted(text));
        }
      }
      keys.forEach(fixture.engine::cancel);
      write(fixture);

      // when
      var work = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
      for (int i = 0; i < keys.size(); i += 2) {
        var item = new BatchItem(keys.get(i), keys.get(i));
        fixture.engine.process(new BatchCommand.CreateBatch(1, 0, work, List.of(item)));
        fixture.engine.process(new BatchCommand.ContinueBatches());
      }

      // then
      assertEquals(200, fixture.all(Entity.VARIABLE).size());
      await(() -> fixture.history().keptDeleted(1, fixture.position()).isEmpty());
      assertFalse(filesHave("secret"));
    }
  }

  @Test
  void shouldGiveBackTheRoomOfWhatHasExpired() throws Exception {
    try (var fixture = fixture(0)) {
      // given
      for (int i = 0; i < 50; i++) complete(fixture, "secret ".repeat(20_000));
      write(fixture);
      assertTrue(filesHave("secret"));

      // when
      fixture.expire();

      // then
      await(() -> !filesHave("secret") && Files.size(file()) < 2_000_000);
    }
  }

  @Test
  void shouldCleanAFileOfAFormerVersion() throws Exception {
    try (var fixture = fixture(1_000)) {
      // given: one was dropped, and one is marked as deleted
      fixture.newestLogic = SegmentedFixture.ROWS_LOGIC;
      long dropped = complete(fixture, "secret ".repeat(500_000));
      long marked = complete(fixture, "secret");
      long kept = complete(fixture, "public");
      fixture.all(Entity.VARIABLE);
      fixture.history().close(1);
      EarlierRelease.downgrade(fixture.history().database(1));
      try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file());
          Statement statement = connection.createStatement()) {
        statement.executeUpdate("PRAGMA secure_delete = OFF; PRAGMA auto_vacuum = NONE; VACUUM");

        statement.executeUpdate("DELETE FROM variable WHERE processInstanceKey = " + dropped);
        statement.executeUpdate("DELETE FROM process_instance WHERE id = " + dropped);
        statement.executeUpdate("UPDATE process_instance SET endDate = 0 WHERE id = " + marked);
      }
      assertTrue(filesHave("secret secret"));

      // when
      fixture.restart();
      long running = fixture.engine.create("order");

      // then
      assertEquals(
          List.of(kept, running),
          fixture.all(Entity.PROCESS_INSTANCE).stream()
              .map(each -> each.get("processInstanceKey"))
              .toList());
      await(() -> !filesHave("secret") && Files.size(file()) < 2_000_000);
    }
  }
}
