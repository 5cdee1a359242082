package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.exporter.api.context.Context;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.protocol.record.RecordType;
import io.camunda.zeebe.protocol.record.ValueType;
import io.camunda.zeebe.protocol.record.intent.Intent;
import io.camunda.zeebe.protocol.record.intent.VariableIntent;
import io.skep.adapter.export.TestExporter.Script;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.engine.process.variable.VariableEvent.VariableUpdated;
import io.skep.domain.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Exporters that fail elsewhere than in taking a record, or take them in batches.
@Timeout(180)
class ExporterTroubleTest {
  private static final Duration SOON = Duration.ofMillis(10);
  private static final JsonObject DOCUMENT =
      JsonObject.of(List.of("name"), List.of("1".getBytes(UTF_8)));

  @TempDir Path directory;

  private final String id = UUID.randomUUID().toString();
  private final Script script = TestExporter.script(id);

  private LedPartitions partitions() {
    return new LedPartitions(directory, TestExporter.settings(id)).start().lead();
  }

  private static VariableCreated created() {
    return new VariableCreated(41, 42, 40, DOCUMENT, 0);
  }

  @Test
  void shouldSayOnAFollowerTooThatTheDiskTakesNoRecords() throws IOException {
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start()) {
      // given: something is in the way of the first file
      partitions.streams.isWhole(1, 0);
      Path obstacle = Files.createDirectory(directory.resolve("1/%019d.records".formatted(1)));
      var unwritable = partitions.meters.get("skep_records_unwritable").gauge();
      assertEquals(0, unwritable.value());

      // when
      partitions.bring(created());

      // then
      Patience.await("the metric", () -> unwritable.value() == 1);
      String problem = partitions.control.exporters().getFirst().problem();
      assertTrue(problem.startsWith("partition 1: its records cannot be written: "), problem);

      // when
      Files.delete(obstacle);
      partitions.lead();

      // then
      Patience.await("the record", () -> script.positions().contains(1L));
      assertEquals("", partitions.control.exporters().getFirst().problem());
      assertEquals(0, unwritable.value());
    }
  }

  private String problem(LedPartitions partitions) {
    return partitions.control.exporters().getFirst().problem();
  }

  @Test
  void shouldOpenAnotherInPlaceOfOneThatCanNeitherBeOpenedNorClosed() {
    // given
    var opened = new AtomicInteger();
    var isOldAtWork = new AtomicBoolean();
    script.onOpen =
        controller -> {
          if (opened.incrementAndGet() > 1) return;
          controller.scheduleCancellableTask(Duration.ZERO, () -> isOldAtWork.set(true));
          script.onClose =
              () -> {
                script.onClose = () -> {};
                throw new IllegalStateException("it was never open");
              };
          throw new IllegalStateException("the other side is away");
        };

    // when
    try (var partitions = partitions()) {
      partitions.bring(created());

      // then
      Patience.await("a record", () -> script.given.size() == 1);
      assertEquals("", problem(partitions));
    }
    assertFalse(isOldAtWork.get(), "a task of the one that was given up ran");
  }

  @Test
  void shouldNotOpenASecondExporterWhileOneHangsThroughLeaderChanges() throws Exception {
    // given
    var called = new CountDownLatch(1);
    var answer = new CountDownLatch(1);
    script.behaviour =
        (_, _) -> {
          called.countDown();
          try {
            answer.await();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        };
    try (var partitions = partitions()) {
      partitions.bring(created());
      called.await();
      script.calls.clear();

      // when
      for (int i = 0; i < 2; i++) {
        partitions.follow();
        partitions.lead();
        partitions.streams.persist(1, partitions.position());
      }
      Thread.sleep(100);

      // then
      assertEquals(List.of(), script.calls);
      answer.countDown();
      Patience.await("the next one", () -> script.calls.contains("open"));
      assertEquals("close", script.calls.getFirst());
    }
  }

  @Test
  void shouldForgetTheTroubleOfATaskOnceTasksWorkAgain() {
    // given
    var isAway = new AtomicBoolean(true);
    script.onOpen = controller -> flushAgainAndAgain(controller, isAway);
    try (var partitions = partitions()) {
      Patience.await("a problem", () -> problem(partitions).contains("the other side is away"));

      // when
      isAway.set(false);

      // then
      Patience.await("no problem", () -> problem(partitions).isEmpty());
    }
  }

  private static void flushAgainAndAgain(Controller controller, AtomicBoolean isAway) {
    controller.scheduleCancellableTask(
        SOON,
        () -> {
          flushAgainAndAgain(controller, isAway);
          if (isAway.get()) throw new IllegalStateException("the other side is away");
        });
  }

  /// Takes records into memory, and has them only once a task has brought them to the other side.
  private final class Batches {
    final List<Long> committed = new CopyOnWriteArrayList<>();
    final AtomicBoolean isAway = new AtomicBoolean();
    private List<Long> batch = new ArrayList<>();

    void use() {
      script.behaviour = (record, _) -> batch.add(record.getPosition());
      script.onOpen =
          controller -> {
            batch = new ArrayList<>();
            flush(controller);
          };
    }

    private void flush(Controller controller) {
      controller.scheduleCancellableTask(
          SOON,
          () -> {
            flush(controller);
            if (isAway.get()) throw new IllegalStateException("the other side is away");
            if (batch.isEmpty()) return;
            committed.addAll(batch);
            controller.updateLastExportedRecordPosition(batch.getLast());
            batch.clear();
          });
    }
  }

  @Test
  void shouldExportAnUncommittedBatchAgainAfterALeaderChange() {
    // given
    var batches = new Batches();
    batches.use();
    try (var partitions = partitions()) {
      partitions.bring(created(), created());
      Patience.await("a batch", () -> batches.committed.size() == 2);
      batches.isAway.set(true);
      partitions.bring(created(), created());
      Patience.await("records", () -> script.given.size() == 4);

      // when
      partitions.follow();
      Patience.await("an end", () -> script.calls.contains("close"));
      batches.isAway.set(false);
      partitions.lead();

      // then
      Patience.await("all records", () -> batches.committed.size() == 4);
      assertEquals(script.positions().subList(0, 4), batches.committed);
    }
  }

  @Test
  void shouldNotLagBehindRecordsThatItDoesNotWant() {
    // given
    var batches = new Batches();
    batches.use();
    batches.isAway.set(true);
    script.onConfigure = context -> context.setFilter(new AllButUpdates());
    try (var partitions = partitions()) {
      partitions.bring(created(), new VariableUpdated(41, 42, 40, DOCUMENT, 0));
      Patience.await("a record", () -> script.given.size() == 1);
      var lag = partitions.meters.get("skep_exporter_lag_positions").tag("exporter", id).gauge();
      Patience.await("both to be there", () -> lag.value() == 2);

      // when
      batches.isAway.set(false);

      // then
      Patience.await("no lag", () -> lag.value() == 0);
    }
  }

  private static final class AllButUpdates implements Context.RecordFilter {
    @Override
    public boolean acceptType(RecordType type) {
      return true;
    }

    @Override
    public boolean acceptValue(ValueType type) {
      return true;
    }

    @Override
    public boolean acceptIntent(Intent intent) {
      return intent != VariableIntent.UPDATED;
    }
  }

  @Test
  void shouldResumeOnceFilesAreReadableAgain() throws Exception {
    // given
    try (var partitions = new LedPartitions(directory, TestExporter.settings(id)).start()) {
      partitions.bring(created());
      partitions.streams.persist(1, partitions.position());
      Path file = directory.resolve("1/0000000000000000001.records");
      Path aside = Files.move(file, directory.resolve("aside"));
      Files.createDirectory(file);
      partitions.lead();
      Patience.await("a problem", () -> !problem(partitions).isEmpty());

      // when
      Files.delete(file);
      Files.move(aside, file);

      // then
      Patience.await("a record", () -> script.given.size() == 1);
      Patience.await("no problem", () -> problem(partitions).isEmpty());
    }
  }
}
