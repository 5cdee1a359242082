package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordOrigin;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationEvent.InstanceMigrated;
import io.skep.domain.engine.operation.modification.ModificationEvent.InstanceModified;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminated;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.InstanceEvent.ResultGiven;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Data that the engine produces only for the record stream, and the logic version from which it
/// does.
class RecordedFactsTest {
  private final EngineFixture partition = new EngineFixture();
  private final List<Record> records = new ArrayList<>();

  RecordedFactsTest() {
    partition.onStep(step -> records.addAll(step.records()));
  }

  private long deploy() {
    return partition.deploy(ModelBuilder.process("order").start("start").task("work")).key();
  }

  private List<Record> of(Class<? extends Event> type) {
    return records.stream().filter(record -> type.isInstance(record.content())).toList();
  }

  @Test
  void shouldRecordModificationsAndMigrations() {
    // given
    deploy();
    long key = partition.create("order");
    long target = deploy();

    // when
    var again = new Activation("work", -1, List.of());
    partition.process(new ModifyProcessInstance(key, List.of(again), List.of()));
    partition.process(
        new MigrateProcessInstance(key, target, List.of(new Mapping("work", "work"))));

    // then

    for (var type : List.of(InstanceModified.class, InstanceMigrated.class))
      assertEquals(
          List.of(TENANT),
          of(type).stream().map(each -> each.context().place().definition().tenantId()).toList());
  }

  @Test
  void shouldRecordWhenAUserTaskWasCreated() {
    // given
    var nobody = new Assignment(null, null, null, null, null, null, null);
    partition.deploy(ModelBuilder.process("order").start("start").userTask("ask", nobody));
    long key = partition.create("order");
    long createdAtMs = partition.nowMs();
    partition.pass(Duration.ofMinutes(1));
    partition.restart();

    // when
    partition.cancel(key);

    // then
    var last = (UserTaskEvent) of(UserTaskEvent.class).getLast().content();
    assertEquals(UserTaskEvent.Step.CANCELED, last.step());
    assertEquals(createdAtMs, last.createdAtMs());
  }

  @Test
  void shouldRecordTheBatchOperationOfAnItem() {
    // given
    deploy();
    long key = partition.create("order");
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    var batch = new CreateBatch(1, 0, work, List.of(new BatchItem(key, key)));
    long batchKey = ((Answer.Done) partition.process(batch).answer()).key();

    // when
    partition.process(new ContinueBatches());
    partition.create("order");

    // then
    assertEquals(batchKey, of(ElementTerminated.class).getLast().origin().batchKey());
    assertEquals(RecordOrigin.NONE, records.getLast().origin());
  }

  @Test
  void shouldRecordTheVariablesOfAResult() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").end("end"));

    // when
    partition.createAwaiting("order", "{\"a\":1,\"b\":2}", "b");

    // then
    var given = (ResultGiven) of(ResultGiven.class).getFirst().content();
    assertEquals("{\"b\":2}", given.variables().toString());
  }
}
