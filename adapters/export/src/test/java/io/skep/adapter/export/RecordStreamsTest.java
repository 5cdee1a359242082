package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.export.TestExporter.Script;
import io.skep.adapter.export.host.ExporterSettings;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.ExporterProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class RecordStreamsTest {
  @TempDir Path directory;

  private final String id = UUID.randomUUID().toString();
  private final Script script = TestExporter.script(id);

  @Test
  void shouldGiveRecordsToExportersOfPartitionsThatAreLed() {
    // given
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start()) {
      partitions.bring(variable("a"), variable("b"));

      // when
      partitions.lead();
      partitions.bring(variable("c"));

      // then
      Patience.await("three records", () -> script.given.size() == 3);
      assertEquals(List.of(1L, 2L, 3L), script.positions());
    }
    // Once to be checked, and then to work.
    assertEquals(List.of("configure", "configure", "open", "close"), script.calls);
  }

  @Test
  void shouldStopAsFollowerAndResumeAsLeader() {
    // given
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start().lead()) {
      partitions.bring(variable("a"));
      Patience.await("a record", () -> script.given.size() == 1);

      // when
      partitions.follow();
      Patience.await("an end", () -> script.calls.contains("close"));
      partitions.bring(variable("b"), variable("c"));
      partitions.lead();

      // then
      Patience.await("all records", () -> script.given.size() == 3);
      assertEquals(List.of(1L, 2L, 3L), script.positions());
    }
  }

  /// An exporter is configured for the first time on a partition that has had a life before.
  @Test
  void shouldOpenOnceThoughTheFirstRecordLeavesAGap() {
    // given
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start().lead()) {
      // when
      partitions.runAgainFrom(100);
      partitions.bring(variable("a"), variable("b"));
      Patience.await("both records", () -> script.positions().contains(102L));
      partitions.follow();
      Patience.await("an end", () -> script.calls.contains("close"));
    }

    // then
    assertEquals(List.of("configure", "configure", "open", "close"), script.calls);
  }

  @Test
  void shouldRetryARecordUntilItIsExportedWithoutBlockingOtherExporters() {
    // given
    String other = UUID.randomUUID().toString();
    var failures = new java.util.concurrent.atomic.AtomicInteger();
    script.behaviour =
        (record, _) -> {
          if (record.getPosition() == 2 && failures.incrementAndGet() < 4)
            throw new IllegalStateException("the other side is away");
        };

    // when
    try (var partitions =
        new LedPartitions(directory, TestExporter.settings(id), TestExporter.settings(other))
            .start()
            .lead()) {
      partitions.bring(variable("a"), variable("b"), variable("c"));

      // then
      Patience.await("the other one's", () -> TestExporter.script(other).given.size() == 3);
      Patience.await("all records", () -> script.given.size() == 3);
      assertEquals(List.of(1L, 2L, 3L), script.positions());
      assertEquals(4, failures.get());
    }
  }

  @Test
  void shouldNotBlockOtherExportersIfOneHangs() {
    // given
    String other = UUID.randomUUID().toString();
    var never = new CountDownLatch(1);
    script.behaviour = (_, _) -> join(never);

    // when
    try (var partitions =
        new LedPartitions(directory, TestExporter.settings(id), TestExporter.settings(other))
            .start()
            .lead()) {
      for (int i = 0; i < 1000; i++) partitions.bring(variable("a"));

      // then
      Patience.await("the other one's", () -> TestExporter.script(other).given.size() == 1000);
      assertEquals(0, script.given.size());
      never.countDown();
    }
  }

  private static void join(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void shouldExportUnacknowledgedRecordsAfterACrash() {
    // given: a checkpoint at position 10, and what comes after it has not been synced
    script.behaviour =
        (record, controller) -> {
          if (record.getPosition() <= 5)
            controller.updateLastExportedRecordPosition(record.getPosition());
        };
    var crashed = new LedPartitions(directory, TestExporter.settings(id)).start().lead();
    for (int i = 0; i < 9; i++) crashed.bring(variable("a"));
    Patience.await("records", () -> script.given.size() == 9);
    crashed.acceptAcknowledgements();
    Patience.await("the others to know", () -> crashed.position() > 9);
    crashed.streams.persist(1, crashed.position());
    long checkpoint = crashed.position();
    for (int i = 0; i < 9; i++) crashed.bring(variable("b"));
    Patience.await("records", () -> script.given.size() == 18);
    crashed.follow();
    script.given.clear();

    // when the log is run again from the checkpoint
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start()) {
      partitions.runAgainFrom(checkpoint);
      for (int i = 0; i < 12; i++) partitions.bring(variable("b"));
      partitions.lead();

      // then
      Patience.await("records", () -> script.given.size() == 4 + 12);
      List<Long> expected =
          LongStream.rangeClosed(6, checkpoint + 12)
              .filter(position -> position <= 9 || position > checkpoint)
              .boxed()
              .toList();
      assertEquals(expected, script.positions());
    }
  }

  @Test
  void shouldMakeAgainWhatTheDiskDidNotTakeBeforeTheStop() throws Exception {
    // given: the first file cannot be made, and the next one could
    Path obstacle = directory.resolve("1/0000000000000000001.records");
    var stopped = new LedPartitions(directory, TestExporter.settings(id)).start();
    stopped.streams.persist(1, 0);
    Files.createDirectory(obstacle);
    stopped.bring(variable("a"), variable("b"), variable("c"));
    stopped.close();
    Files.delete(obstacle);

    // when the log is run again
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start()) {
      partitions.bring(variable("a"), variable("b"), variable("c"));
      partitions.lead();

      // then
      Patience.await("all records", () -> script.given.size() == 3);
      assertEquals(List.of(1L, 2L, 3L), script.positions());
    }
  }

  @Test
  void shouldKeepRecordsForThoseWhoArePaused() {
    // given
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start().lead()) {
      partitions.bring(variable("a"));
      Patience.await("a record", () -> script.given.size() == 1);

      // when
      partitions.control.pause(false).toCompletableFuture().join();
      long paused = partitions.position();
      Patience.await("the news", () -> partitions.phase(id) == ExportPhase.PAUSED);
      partitions.bring(variable("b"), variable("c"));
      partitions.streams.persist(1, partitions.position());
      assertEquals(1, script.given.size());
      ExporterProgress behind = partitions.control.progress().getFirst();
      partitions.control.resume().toCompletableFuture().join();

      // then
      Patience.await("the rest", () -> script.given.size() == 3);
      assertTrue(script.positions().get(1) > paused);
      assertEquals(ExportPhase.PAUSED, behind.phase());
      assertEquals(script.positions().getLast(), behind.position() + behind.lag());
      assertTrue(behind.lag() >= 2, behind::toString);
    }
  }

  @Test
  void shouldKeepNothingForThoseWhoAreDisabled() {
    // given
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start().lead()) {
      partitions.control.enable(id, false).toCompletableFuture().join();
      Patience.await("the news", () -> partitions.phase(id) == ExportPhase.DISABLED);
      assertFalse(partitions.control.exporters().getFirst().isEnabled());
      partitions.bring(variable("a"), variable("b"));

      // when
      partitions.control.enable(id, true).toCompletableFuture().join();
      partitions.bring(variable("c"));

      // then
      Patience.await("a record", () -> !script.given.isEmpty());
      assertEquals(List.of(partitions.position()), script.positions());
    }
  }

  @Test
  void shouldNameAnExporterThatHasTrouble() {
    // given
    script.behaviour =
        (_, _) -> {
          throw new IllegalStateException("the other side is away");
        };

    // when
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start().lead()) {
      partitions.bring(variable("a"));

      // then
      Patience.await(
          "a problem",
          () ->
              partitions
                  .control
                  .exporters()
                  .getFirst()
                  .problem()
                  .contains("the other side is away"));
      var lag = partitions.meters.get("skep_exporter_lag_positions").tag("exporter", id).gauge();
      assertEquals(1, lag.value());
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepNoMoreThanItMay() throws Exception {
    // given
    script.behaviour = (_, _) -> {};
    String value = "\"" + "x".repeat(100_000) + "\"";

    // when
    try (var partitions =
        new LedPartitions(directory, 40 << 20, TestExporter.settings(id)).start().lead()) {
      for (int i = 0; i < 1000; i++) partitions.bring(variable(value));

      // then
      Patience.await("files to be deleted", () -> bytes() < 60 << 20 && script.given.size() > 900);
    }
  }

  private long bytes() {
    try (var files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    } catch (java.io.IOException | java.io.UncheckedIOException e) {
      return Long.MAX_VALUE;
    }
  }

  @Test
  void shouldDoNothingWithoutExporters() throws Exception {
    // given
    try (var partitions = new LedPartitions(directory.resolve("none"))) {
      // when
      partitions.start().lead();

      // then
      assertFalse(partitions.streams.isOpen());
    }
    assertFalse(Files.exists(directory.resolve("none")));
  }

  @Test
  void shouldNameWhatCannotBeLoaded() {
    // given
    var missing = new ExporterSettings("kafka", "a.B", null, Map.of());

    // when
    var problem =
        assertThrows(
            IllegalStateException.class, () -> new LedPartitions(directory, missing).start());

    // then
    assertTrue(
        problem.getMessage().contains("zeebe.broker.exporters.kafka.className"),
        problem.getMessage());
  }

  private static VariableCreated variable(String value) {
    var document = JsonObject.of(List.of("name"), List.of(value.getBytes(UTF_8)));
    return new VariableCreated(41, 42, 40, document, 0);
  }
}
