package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The history of a removed partition remains searchable.
@Timeout(120)
class HandOverTest {
  private static final int MAX_BYTES = 20_000;
  private static final long BATCH = 4711;

  private static final List<Entity> MOVING =
      Stream.of(Entity.values())
          .filter(entity -> !entity.isEverywhere() && entity != Entity.BATCH_OPERATION)
          .toList();

  @TempDir private Path directory;

  private HistoryFixture removed;
  private HistoryFixture heir;

  @BeforeEach
  void open() {
    removed = new HistoryFixture(directory.resolve("removed"));
    heir = new HistoryFixture(directory.resolve("heir"));
    removed.engine.engine().beginBehind(1_000_000);
    removed.engine.restart();
    // Its processes get other numbers there.
    heir.engine.deploy(ModelBuilder.process("other").start("begin").task("wait").end("done"));
    EngineFixture engine = removed.engine;
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.deploy(ModelBuilder.process("root").start("start").call("call", "order").end("end"));
  }

  @AfterEach
  void close() {
    removed.close();
    heir.close();
  }

  private static void cancelInBatch(EngineFixture engine, long... keys) {
    List<BatchItem> items = LongStream.of(keys).mapToObj(key -> new BatchItem(key, key)).toList();
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    engine.process(new BatchCommand.CreateBatch(1, BATCH, work, items));
    engine.process(new BatchCommand.ContinueBatches());
  }

  private static Map<Entity, Set<Map<String, Object>>> rows(HistoryFixture... fixtures) {
    var rows = new EnumMap<Entity, Set<Map<String, Object>>>(Entity.class);
    for (Entity entity : MOVING)
      for (HistoryFixture each : fixtures)
        rows.computeIfAbsent(entity, _ -> new HashSet<>()).addAll(each.all(entity));
    return rows;
  }

  private void adopt(HistoryCommand.AdoptHistory rows) throws IOException {
    assertTrue(rows.rows().length < MAX_BYTES);
    if (heir.engine.process(rows).answer() instanceof Rejection refused)
      throw new IOException(refused.message());
  }

  @Test
  void shouldKeepEveryRowThoughParcelsComeTwice() throws Exception {
    // given
    EngineFixture engine = removed.engine;
    var random = new SplittableRandom(1);
    var text = new StringBuilder();
    for (int i = 0; i < 30_000; i++)
      text.appendCodePoint(i % 3 == 0 ? 0x1F600 : 'a' + random.nextInt(26));
    String value = "\"" + text + "\"";
    engine.create("order", "{\"long\":" + value + "}");
    engine.work("pay");
    for (int i = 0; i < 20; i++) {
      engine.create("root", "{\"a\":1}");
      engine.complete(engine.activate("pay"), "{\"a\":2}");
      engine.pass(Duration.ofSeconds(1));
    }
    long stuck = engine.create("order");
    engine.process(
        AuditLogTest.byAda(new SetVariables(stuck, EngineFixture.json("{\"a\":1}"), false)));
    engine.fail(engine.activate("pay"), 0, 0);
    engine.process(new NoteCommand.AddInstanceNote(stuck, "Waits for the bank", "ada"));
    cancelInBatch(engine, stuck, 7);
    cancelInBatch(heir.engine, heir.engine.create("other"));
    var before = rows(removed, heir);
    var byValue =
        Condition.all(VariableFields.NAME.equalTo("long"), VariableFields.VALUE.equalTo(value));
    assertEquals(1, removed.all(Entity.VARIABLE, byValue).size());

    // when
    removed.handOver(
        MAX_BYTES,
        rows -> {
          adopt(rows);
          if (random.nextBoolean()) heir.all(Entity.JOB);
          adopt(rows);
        });

    // then
    assertEquals(before, rows(heir));
    assertEquals(1, heir.all(Entity.VARIABLE, byValue).size());
    assertEquals(List.of(), rows(removed).values().stream().flatMap(Set::stream).toList());
    Map<String, Object> batch = heir.all(Entity.BATCH_OPERATION).getFirst();
    assertEquals(3L, batch.get("operationsTotalCount"));
    assertEquals(2L, batch.get("operationsCompletedCount"));
    assertEquals(1L, batch.get("operationsFailedCount"));
    assertEquals(engine.nowMs(), batch.get("endDate"));
  }

  @Test
  @Tag("slow")
  void shouldWaitForThePartOfABatchThatRunsAtTheHeir() throws Exception {
    // given
    cancelInBatch(removed.engine, removed.engine.create("order"));
    long key = heir.engine.create("other");
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    heir.engine.process(
        new BatchCommand.CreateBatch(1, BATCH, work, List.of(new BatchItem(key, key))));

    // when
    var waiting = assertThrows(IOException.class, () -> removed.handOver(MAX_BYTES, this::adopt));
    heir.engine.process(new BatchCommand.ContinueBatches());
    removed.handOver(MAX_BYTES, this::adopt);

    // then
    assertEquals("batch operation 4711 to end", waiting.getMessage());
    assertEquals(2L, heir.all(Entity.BATCH_OPERATION).getFirst().get("operationsCompletedCount"));
  }
}
