package io.skep.domain.engine.admin.slot;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.admin.slot.SlotSteps.keyOn;
import static io.skep.domain.engine.admin.slot.SlotSteps.onMessage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.slot.SlotCommand.MoveSlots;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.message.StartLockTable.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An instance runs on partition 1, and the slot of its correlation key has moved to partition 2.
class MigratedStartLocksTest {
  private static final String KEY = keyOn(1, 2, 3);
  private static final List<Mapping> MAPPINGS = List.of(new Mapping("work", "work"));
  private static final List<String> PROCESSES = List.of("order", "other");

  private final Partitions partitions = new Partitions(1);
  private final EngineFixture first = partitions.get(1);
  private final List<Long> definitions =
      PROCESSES.stream().map(id -> partitions.deploy(onMessage(id))).toList();
  private final EngineFixture second = partitions.activate();
  private final long instance = start();
  private final Command migrate =
      new MigrateProcessInstance(instance, definitions.get(1), MAPPINGS);

  private long start() {
    first.publish("order", KEY, "{}");
    partitions.moveSlots(2);
    return first.element("order").key();
  }

  private Answer migrate() {
    return SlotSteps.send(1, migrate, partitions);
  }

  private void reserve() {
    assertEquals(new Answer.Redirected(1), first.process(migrate).answer());
    partitions.settle();
  }

  @Test
  void shouldRefuseALockThatIsHeldOnAnotherPartition() {
    // given
    second.publish("other", KEY, "{}");

    // when
    Answer answer = migrate();

    // then
    assertEquals(0, first.elements("other").size());
    assertRejected(Reason.INVALID_STATE, answer);
    second.work("work");
    assertEquals(new Answer.Done(instance), migrate());
  }

  @Test
  void shouldHoldTheLockUntilTheMigrationIsRepeatedOrGivenUp() {
    // given
    reserve();
    second.publish("other", KEY, "{}");
    assertEquals(List.of(), second.elements("other"));

    // when
    first.pass(Duration.ofSeconds(10));
    partitions.settle();

    // then
    assertEquals(1, second.elements("other").size());
    assertRejected(Reason.INVALID_STATE, migrate());
  }

  @Test
  void shouldReleaseTheLockOfARejectedMigrationAtOnce() {
    reserve();
    second.publish("other", KEY, "{}");

    first.cancel(instance);

    assertRejected(Reason.NOT_FOUND, migrate());
    assertEquals(1, second.elements("other").size());
  }

  @Test
  void shouldUseAReservationWhoseSlotHasReturned() {
    // given
    reserve();
    partitions.moveSlots(1);

    // when
    assertEquals(new Answer.Done(instance), migrate());
    first.work("work");

    // then
    assertEquals(0, first.state().startLocks().count());
  }

  @Test
  void shouldReserveNothingInADryRun() {
    long digest = first.digest();

    Answer answer = first.process(new DryRun(migrate)).answer();

    assertEquals(digest, first.digest());
    first.follow(13);
    assertEquals(first.process(new DryRun(migrate)).answer(), answer);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLetABatchOperationWaitForTheAnswer(boolean isHeld) {
    // given
    if (isHeld) second.publish("other", KEY, "{}");
    var work =
        new BatchWork(BatchType.MIGRATE_PROCESS_INSTANCE, definitions.get(1), MAPPINGS, List.of());
    first.process(new CreateBatch(1, 0, work, List.of(new BatchItem(instance, instance))));

    // when
    first.process(new ContinueBatches());
    assertFalse(first.engine().hasBatches());
    partitions.settle();
    assertTrue(first.engine().hasBatches());
    EngineFixture.Step step = first.process(new ContinueBatches());

    // then
    assertEquals(isHeld ? 0 : 1, first.elements("other").size());
    assertTrue(
        step.events().stream()
            .anyMatch(
                e -> e instanceof BatchItemEnded ended && ended.failure().isEmpty() != isHeld));
  }

  @Test
  @Tag("slow")
  void shouldKeepLocksExclusiveWhileInstancesMigrateAndSlotsMove() {
    Seeds.of(Integer.getInteger("seeds", 2), random -> new MigratedStartLocksTest().run(random));
  }

  private void run(SplittableRandom random) {
    partitions.activate();
    for (int id = 1; id <= 3; id++) {
      if (random.nextBoolean()) partitions.get(id).limitFollowUps(2 + random.nextInt(8));
      partitions.get(id).onStep(step -> assertEquals(null, step.fault()));
    }
    for (int i = 0; i < 1_500; i++) {
      step(random);
      var held = new HashSet<Subject>();
      for (long key : running())
        assertTrue(held.add(partitions.ofKey(key).state().startLocks().heldBy(key)), "two holders");
    }
    partitions.settle();
    for (int id = 1; id <= 3; id++) partitions.get(id).pass(Duration.ofHours(2));
    partitions.settle();
    for (long key : running()) partitions.ofKey(key).cancel(key);
    partitions.settle();
    partitions.assertNothingLeft();
  }

  private void step(SplittableRandom random) {
    int id = 1 + random.nextInt(3);
    EngineFixture partition = partitions.get(id);
    List<Long> running = running();
    long any = running.isEmpty() ? instance : running.get(random.nextInt(running.size()));
    long target = definitions.get(random.nextInt(2));
    int draw = random.nextInt(200);
    if (draw < 2) partitions.publish(PROCESSES.get(random.nextInt(2)), KEY, "{}");
    else if (draw < 4) partitions.ofKey(any).cancel(any);
    else if (draw < 5) partition.pass(Duration.ofSeconds(random.nextInt(90)));
    else if (draw < 25)
      partitions.ofKey(any).process(new MigrateProcessInstance(any, target, MAPPINGS));
    else if (draw < 30) first.process(new MoveSlots(id));
    else if (draw < 45) partition.settle();
    else if (draw < 90) partitions.workOnSlots(id);
    else partitions.deliver(id, 1 + random.nextInt(3), 1 + random.nextInt(4));
  }

  private List<Long> running() {
    var keys = new ArrayList<Long>();
    for (int id = 1; id <= partitions.count(); id++)
      for (String processId : PROCESSES)
        for (ElementInstance root : partitions.get(id).elements(processId)) keys.add(root.key());
    return keys;
  }
}
