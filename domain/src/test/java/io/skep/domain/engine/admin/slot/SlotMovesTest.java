package io.skep.domain.engine.admin.slot;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.admin.slot.SlotSteps.keyOn;
import static io.skep.domain.engine.admin.slot.SlotSteps.onMessage;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.admin.purge.PurgeCommand;
import io.skep.domain.engine.admin.scale.ScaleCommand;
import io.skep.domain.engine.admin.slot.SlotCommand.MoveSlots;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportStatus;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ClaimBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.businessid.MessageStart;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.MessageContent;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.slot.SlotMove.Phase;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cluster that began with one partition and has added a second one.
class SlotMovesTest {
  private static final String STAYING = keyOn(1, 1);
  private static final String MOVING = keyOn(1, 2);
  private static final KeyedRequest KEY = new KeyedRequest(1, 1, 7, 86_400_000, false);

  private final Partitions partitions = new Partitions(1);
  private final EngineFixture first = partitions.get(1);
  private EngineFixture second;

  private static Command order(String key, String businessId) {
    return new PublishMessage("order", key, 3_600_000, "", json("{}"), TENANT, businessId);
  }

  @BeforeEach
  void addPartition() {
    partitions.deploy(onMessage("order"));
    first.process(new ConfigureUniqueness(true));
    second = partitions.activate();
    partitions.settle();
  }

  /// Lets a move run until the second partition has begun a phase.
  private void moveUntil(int partitionCount, Phase phase) {
    first.process(new MoveSlots(partitionCount));
    while (true) {
      partitions.deliver(1, 2, 100);
      if (requireNonNull(SlotTable.of(second.state()).move()).phase() == phase) return;
      partitions.workOnSlots(1);
      partitions.workOnSlots(2);
      partitions.deliver(2, 1, 100);
    }
  }

  /// Sends a command to the first partition, and follows redirections as a gateway does.
  private Answer send(Command command) {
    return SlotSteps.send(1, command, partitions);
  }

  @Test
  void shouldKeepTheKeyAndTheDeadlineOfAMessage() {
    // given
    long key = ((Answer.Done) first.publish("paid", MOVING, "{}")).key();

    // when
    partitions.moveSlots(2);

    // then
    assertNull(first.state().messages().get(key));
    second.pass(Duration.ofMinutes(59));
    assertEquals(key, second.state().messages().get(key).key());
    second.pass(Duration.ofMinutes(1));
    partitions.assertNothingLeft();
  }

  @Test
  void shouldServeOtherKeysWhileASlotIsFrozen() {
    moveUntil(2, Phase.HAND_OVER);

    assertInstanceOf(Answer.Done.class, first.publish("paid", STAYING, "{}"));
    assertEquals(new Answer.Redirected(1), first.publish("paid", MOVING, "{}"));
    partitions.settle();
    assertEquals(new Answer.Redirected(2), first.publish("paid", MOVING, "{}"));
  }

  @Test
  void shouldHandAnIdToAMessageThatHasWaitedSinceBeforeTheFirstMove() {
    // given
    send(order(STAYING, STAYING));
    send(order(MOVING, STAYING));

    // when
    partitions.moveSlots(2);
    first.work("work");
    partitions.settle();

    // then
    assertEquals(1, second.elements("order").size());
  }

  @Test
  void shouldCreateAnInstanceAtTheNewHomeOfItsBusinessId() {
    // given
    Command create =
        EngineFixture.createCommand("plain", "{}")
            .with(List.of(), new InstanceDetails(List.of(), MOVING, List.of()));
    partitions.deploy(ModelBuilder.process("plain").start("start").task("work").end("end"));
    send(create);

    // when
    partitions.moveSlots(2);

    // then
    assertRejected(Reason.ALREADY_EXISTS, send(create));
    first.work("work");
    partitions.settle();
    send(create);
    assertEquals(1, second.elements("plain").size());
  }

  @Test
  void shouldCountIdsAtTheirNewHomesWhenUniquenessIsEnabled() {
    // given
    first.process(new ConfigureUniqueness(false));
    send(order(STAYING, MOVING));
    partitions.moveSlots(2);

    // when
    first.process(new ConfigureUniqueness(true));
    partitions.deliver(1, 2, 1);
    second.process(order(MOVING, MOVING));
    partitions.settle();

    // then
    assertEquals(List.of(), second.elements("order"));
  }

  @Test
  void shouldMoveTheCopyOfAStartLockWithAMigration() {
    // given
    long target = partitions.deploy(onMessage("other"));
    send(order(MOVING, ""));
    send(order(MOVING, ""));
    partitions.moveSlots(2);
    long instance = first.element("order").key();

    // when
    send(new MigrateProcessInstance(instance, target, List.of(new Mapping("work", "work"))));
    second.publish("other", MOVING, "{}");

    // then
    assertEquals(1, second.elements("order").size());
    assertEquals(List.of(), second.elements("other"));
    first.cancel(instance);
    partitions.settle();
    assertEquals(1, second.elements("other").size());
  }

  @Test
  void shouldRestartOnceAtTheHomeOfTheCorrelationKey() {
    // given
    partitions.moveSlots(2);
    var start = new OriginalStart("start", 0, MOVING, json("{}"));
    var restart =
        new RestartProcessInstance(
            7, TENANT, "order", -1, 0, json("{}"), List.of(), List.of(), STAYING, start, false);
    long key = assertInstanceOf(Answer.InstanceCreated.class, send(restart)).processInstanceKey();
    assertEquals(2, Routing.ofKey(key));
    second.work("work");

    // when
    partitions.moveSlots(1);
    partitions.retireLast();

    // then
    assertEquals(new Answer.AlreadyRestarted(key), send(restart));
    assertEquals(0, first.state().claims().count());
  }

  @Test
  void shouldRememberAnImportAfterItsPartitionIsRemoved() {
    // given
    partitions.moveSlots(2);
    JsonObject instance =
        json(
            "{'formatVersion':1,'source':'old','id':'a','process':{'id':'order','version':1},'businessId':'%s','startCorrelationKey':'%s','children':[{'id':'e','elementId':'work'}]}"
                .formatted(STAYING, MOVING)
                .replace('\'', '"'));
    long key = Transfers.install(partitions, instance, ImportOptions.USUAL).processInstanceKey();
    partitions.settle();
    assertEquals(2, Routing.ofKey(key));
    assertEquals(1, first.state().claims().count());
    second.work("work");

    // when
    partitions.moveSlots(1);
    partitions.retireLast();
    partitions.activate();
    partitions.moveSlots(2);

    // then
    var again = Transfers.install(partitions, instance, ImportOptions.USUAL);
    assertEquals(ImportStatus.ALREADY_IMPORTED, again.status());
    assertEquals(key, again.processInstanceKey());
    assertEquals(0, first.state().claims().count());
  }

  @Test
  void shouldRunAKeyedCommandWhoseSlotReturnsBeforeItArrives() {
    // given
    var keyed = new IdempotentCommand(order(MOVING, ""), KEY);
    partitions.moveSlots(2);
    assertEquals(new Answer.Redirected(2), first.process(keyed).answer());

    // when
    partitions.moveSlots(1);

    // then
    assertInstanceOf(Answer.Done.class, send(keyed));
    assertEquals(1, first.state().messages().count());
  }

  @Test
  void shouldAnswerARepeatAfterThePartitionThatRanItIsRemoved() {
    // given
    var keyed =
        new IdempotentCommand(
            new PublishMessage("paid", MOVING, 1_000, "", json("{}"), TENANT), KEY);
    partitions.moveSlots(2);
    Answer answer = send(keyed);

    // when
    partitions.moveSlots(1);
    partitions.retireLast();

    // then
    assertEquals(answer, send(keyed));
    assertEquals(1, first.state().messages().count());
  }

  @Test
  void shouldDeleteTheCopyOfAResponseWithItsInstance() {
    // given
    Command create =
        EngineFixture.createCommand("plain", "{}")
            .with(List.of(), new InstanceDetails(List.of(), MOVING, List.of()));
    var keyed = new IdempotentCommand(create, KEY);
    partitions.deploy(ModelBuilder.process("plain").start("start").end("end"));
    partitions.moveSlots(2);
    long key = assertInstanceOf(Answer.InstanceCreated.class, send(keyed)).processInstanceKey();

    // when
    var deletion = BatchWork.erasing(BatchType.DELETE_PROCESS_INSTANCE);
    second.process(new CreateBatch(2, 0, deletion, List.of(new BatchItem(key, key))));
    while (second.engine().hasBatches()) second.process(new ContinueBatches());
    partitions.settle();

    // then
    assertRejected(Reason.INVALID_STATE, second.process(keyed).answer());
    assertRejected(Reason.INVALID_STATE, first.process(keyed).answer());
  }

  /// The new owner is another partition, or the one that has parked the command.
  @ParameterizedTest
  @CsvSource({"1, 2", "2, 1"})
  void shouldFinishAMoveAlthoughAParkedCommandMeetsABug(int owners, int target) {
    // given: the answer to a claim for no process throws each time
    if (owners > 1) partitions.moveSlots(owners);
    moveUntil(target, Phase.HAND_OVER);
    var content = new MessageContent("order", MOVING, 0, 0, "", json("{}"), TENANT, STAYING, null);
    first.process(new ClaimBusinessId(1, new MessageStart(7, content, List.of(), 5, false)));
    assertEquals(1, first.state().mailboxes().get(Homes.PARKED).unacknowledgedCount());
    var steps = new ArrayList<EngineFixture.Step>();
    partitions.get(target).onStep(steps::add);

    // when
    partitions.settle();

    // then
    assertEquals(1, steps.stream().filter(step -> step.fault() != null).count());
    assertEquals(new SlotTable(target, null), SlotTable.of(first.state()));
    assertEquals(0, first.state().mailboxes().get(Homes.PARKED).unacknowledgedCount());
  }

  @Test
  void shouldRunAKeyedCommandWhoseSlotLeavesASecondTime() {
    // given: two attempts end after their first redirection
    var keyed = new IdempotentCommand(order(MOVING, ""), KEY);
    partitions.moveSlots(2);
    first.process(keyed);
    partitions.moveSlots(1);
    assertEquals(new Answer.Redirected(1), second.process(keyed).answer());

    // when
    partitions.moveSlots(2);
    send(keyed);
    send(keyed);

    // then
    assertEquals(1, second.state().messages().count());
    assertEquals(0, first.state().messages().count());
  }

  @Test
  void shouldDeleteTheCopyOfAResponseAfterItsPartitionIsRemoved() {
    // given: the key's home is not partition 1
    var cluster = new Partitions(2);
    cluster.deploy(ModelBuilder.process("plain").start("start").end("end"));
    cluster.get(1).process(new ConfigureUniqueness(true));
    cluster.activate();
    cluster.moveSlots(3);
    assertEquals(2, KEY.home(2));
    var details = new InstanceDetails(List.of(), keyOn(2, 3), List.of());
    var keyed =
        new IdempotentCommand(
            EngineFixture.createCommand("plain", "{}").with(List.of(), details), KEY);
    long key = ((Answer.InstanceCreated) SlotSteps.send(2, keyed, cluster)).processInstanceKey();
    assertEquals(3, Routing.ofKey(key));
    cluster.moveSlots(2);
    cluster.retireLast();

    // when
    var deletion = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
    cluster.get(1).process(new CreateBatch(1, 0, deletion, List.of(new BatchItem(key, key))));
    cluster.get(1).process(new ContinueBatches());
    cluster.settle();

    // then
    assertInstanceOf(Rejection.class, cluster.get(2).process(keyed).answer());
  }

  @Test
  void shouldNotRemoveAPartitionThatHasSlots() {
    partitions.moveSlots(2);

    assertRejected(
        Reason.INVALID_STATE, second.process(new ScaleCommand.RetirePartition()).answer());
    assertFalse(second.state().scale().get().isRetired());
    assertRejected(
        Reason.INVALID_STATE, first.process(new ScaleCommand.SetPartitionCount(1)).answer());
  }

  @Test
  void shouldRefuseWhatWouldDisturbAMove() {
    moveUntil(2, Phase.FREEZE);

    for (Command command :
        List.of(
            new PurgeCommand.PurgePartition(List.of()),
            new ScaleCommand.SetPartitionCount(3),
            new MoveSlots(1)))
      assertRejected(Reason.INVALID_STATE, first.process(command).answer());
    first.process(new ConfigureUniqueness(false));
    assertTrue(first.state().claims().uniqueness().isOn());
  }
}
