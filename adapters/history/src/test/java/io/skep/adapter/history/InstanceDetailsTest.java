package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The history of details that users add to instances, and of batch operations.
class InstanceDetailsTest {
  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory.resolve("history"));
    engine = fixture.engine;
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void shouldKnowTagsAndBusinessIds() {
    // when
    var create =
        new CreateProcessInstance("order", -1, -1, JsonObject.empty(), null, EngineFixture.TENANT);
    var details = new InstanceDetails(List.of("vip"), "A1", List.of());
    engine.process(create.with(List.of(), details));

    // then
    var instance = fixture.all(Entity.PROCESS_INSTANCE).getFirst();
    assertEquals(List.of("vip"), instance.get("tags"));
    assertEquals("A1", instance.get("businessId"));
  }

  @Test
  @Tag("slow")
  void shouldGiveUserTasksTheTagsOfTheirInstance() {
    // given
    var toAnybody = new Assignment(null, null, null, null, null, null, null);
    engine.deploy(
        ModelBuilder.process("approval").start("start").userTask("ask", toAnybody).end("end"));

    // when
    var create =
        new CreateProcessInstance(
            "approval", -1, -1, JsonObject.empty(), null, EngineFixture.TENANT);
    var details = new InstanceDetails(List.of("vip"), "", List.of());
    engine.process(create.with(List.of(), details));

    // then
    assertEquals(List.of("vip"), fixture.all(Entity.USER_TASK).getFirst().get("tags"));
    var vip = Condition.compare(UserTaskFields.TAGS, Operator.EQUAL, "vip");
    assertEquals(1, fixture.all(Entity.USER_TASK, vip).size());
  }

  @Test
  @Tag("slow")
  void shouldShowTheResultsOfABatchOperation() {
    // given
    long key = engine.create("order");
    var items = List.of(new BatchItem(key, key), new BatchItem(7, 7));
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);

    // when
    engine.process(new AttributedCommand(new CreateBatch(1, 0, work, items), "ada"));
    engine.process(new ContinueBatches());

    // then
    var batch = fixture.all(Entity.BATCH_OPERATION).getFirst();
    assertEquals("COMPLETED", batch.get("state"));
    assertEquals("USER ada", batch.get("actorType") + " " + batch.get("actorId"));
    assertEquals(1L, batch.get("operationsCompletedCount"));
    assertEquals(1L, batch.get("operationsFailedCount"));
    var states =
        fixture.all(Entity.BATCH_OPERATION_ITEM).stream()
            .map(item -> item.get("itemKey") + " " + item.get("state"))
            .sorted()
            .toList();
    assertEquals(List.of(key + " COMPLETED", "7 FAILED"), states);
  }

  @Test
  @Tag("slow")
  void shouldKnowSinceWhenAnInstanceIsSuspendedAsLongAsItIs() {
    // given
    List<Long> keys =
        List.of(engine.create("order"), engine.create("order"), engine.create("order"));
    engine.pass(Duration.ofMinutes(1));

    // when
    keys.forEach(key -> engine.process(new SuspendProcessInstance(key)));
    engine.process(new ResumeProcessInstance(keys.get(1)));
    engine.cancel(keys.get(2));

    // then
    assertEquals(
        List.of(engine.nowMs(), "none", "none"),
        fixture.all(Entity.PROCESS_INSTANCE).stream()
            .map(item -> item.getOrDefault("suspendedDate", "none"))
            .toList());
  }
}
