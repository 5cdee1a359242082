package io.skep.domain.engine.operation.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchCommand.ChangeBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchTest {
  private static final BatchWork CANCEL = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);

  private final EngineFixture partition = new EngineFixture();

  private List<Long> instances(int count) {
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    var keys = new ArrayList<Long>();
    for (int i = 0; i < count; i++) keys.add(partition.create("order"));
    return keys;
  }

  private long create(BatchWork work, List<Long> instances) {
    var items = instances.stream().map(key -> new BatchItem(key, key)).toList();
    Answer answer = partition.process(new CreateBatch(1, 0, work, items)).answer();
    return assertInstanceOf(Answer.Done.class, answer).key();
  }

  private Answer change(long batch, BatchStatus status) {
    return partition.process(new ChangeBatch(1, batch, status)).answer();
  }

  private int running(List<Long> instances) {
    return (int) instances.stream().filter(partition::isRunning).count();
  }

  @Test
  void shouldDealWithSomeItemsAtATime() {
    // given
    List<Long> instances = instances(100);
    create(CANCEL, instances);
    assertEquals(100, running(instances));

    // when
    partition.process(new ContinueBatches());

    // then
    int left = running(instances);
    assertTrue(left > 0 && left < 100, "left: " + left);
    assertTrue(partition.engine().hasBatches());

    // when
    while (partition.engine().hasBatches()) partition.process(new ContinueBatches());

    // then
    assertEquals(0, running(instances));
  }

  @Test
  void shouldSuspendAnErasureButNotCancelIt() {
    // given
    long batch = create(BatchWork.erasing(BatchType.DELETE_PROCESS_INSTANCE), List.of(7L, 8L));
    partition.restart();

    // when
    Answer canceled = change(batch, BatchStatus.CANCELED);

    // then
    assertEquals(
        Rejection.Reason.INVALID_STATE, assertInstanceOf(Rejection.class, canceled).reason());
    assertTrue(partition.engine().hasBatches());
    assertInstanceOf(Answer.Done.class, change(batch, BatchStatus.SUSPENDED));
  }

  @Test
  void shouldContinueAfterARestart() {
    // given
    List<Long> instances = instances(100);
    create(CANCEL, instances);
    partition.process(new ContinueBatches());

    // when
    partition.restart();
    while (partition.engine().hasBatches()) partition.process(new ContinueBatches());

    // then
    assertEquals(0, running(instances));
  }

  @Test
  void shouldCountFailedItemsAndContinue() {
    // given
    List<Long> instances = instances(2);
    long batch = create(CANCEL, List.of(instances.get(0), 7L, instances.get(1)));
    partition.cancel(instances.get(0));

    // when
    partition.process(new ContinueBatches());

    // then
    assertFalse(partition.isRunning(instances.get(1)));
    assertEquals(null, partition.state().batches().get(batch));
  }

  @Test
  void shouldWaitWhileItIsSuspended() {
    // given
    List<Long> instances = instances(1);
    long batch = create(CANCEL, instances);

    // when
    change(batch, BatchStatus.SUSPENDED);
    partition.process(new ContinueBatches());

    // then
    assertFalse(partition.engine().hasBatches());
    assertEquals(1, running(instances));

    // when
    change(batch, BatchStatus.ACTIVE);
    partition.process(new ContinueBatches());

    // then
    assertEquals(0, running(instances));
  }

  @Test
  void shouldLeaveTheRestIfItIsCanceled() {
    // given
    List<Long> instances = instances(1);
    long batch = create(CANCEL, instances);

    // when
    change(batch, BatchStatus.CANCELED);
    partition.process(new ContinueBatches());

    // then
    assertEquals(1, running(instances));
    assertInstanceOf(Rejection.class, change(batch, BatchStatus.ACTIVE));
  }

  @Test
  void shouldGiveJobsWithoutRetriesOneToResolveTheirIncidents() {
    // given
    instances(1);
    partition.fail(partition.activate("work"), 0, 0);
    var incident = partition.incident();
    var item = new BatchItem(incident.key(), incident.place().processInstanceKey());

    // when
    partition.process(
        new CreateBatch(1, 0, BatchWork.of(BatchType.RESOLVE_INCIDENT), List.of(item)));
    partition.process(new ContinueBatches());

    // then
    assertEquals(1, partition.activate("work").retries());
  }

  @Test
  void shouldSuspendAndResumeInstances() {
    // given
    List<Long> instances = instances(2);

    // when
    create(BatchWork.of(BatchType.SUSPEND_PROCESS_INSTANCE), instances);
    partition.process(new ContinueBatches());
    create(BatchWork.of(BatchType.RESUME_PROCESS_INSTANCE), instances.subList(0, 1));
    partition.process(new ContinueBatches());

    // then
    assertFalse(partition.state().elements().get(instances.get(0)).isSuspended());
    assertTrue(partition.state().elements().get(instances.get(1)).isSuspended());
  }

  @Test
  void shouldGiveItsReferenceToTheRecordsOfItsItems() {
    // given
    create(CANCEL.referenced(42), instances(1));
    partition.restart();

    // when
    var records = partition.process(new ContinueBatches()).records();

    // then
    assertEquals(42, records.getLast().operationReference());
  }
}
