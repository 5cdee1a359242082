package io.skep.partition.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceivePiece;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.partition.log.Asker;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.in.NodeStatus.OutboxReport;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.Reply.Reason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MailSenderTest {
  private final BrokerWorld world = new BrokerWorld(3, 3);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1);
  private int deployments;

  @BeforeEach
  void lead() {
    partition.elect(0);
    world.membership.lead(2, 1);
    world.membership.lead(3, 2);
  }

  @Test
  void shouldSendToTheLeadersOfTheOtherPartitions() {
    // when
    Asker asker = deploy();

    // then
    assertEquals(List.of(2, 3), world.sent.partitions());
    assertEquals(List.of(1, 2), world.sent.sent.stream().map(FakeBrokers.Sent::nodeId).toList());
    assertEquals(1, messages(0).firstNumber());

    // when
    acknowledge(0, 1);
    acknowledge(1, 1);

    // then
    assertInstanceOf(Answer.ResourcesDeployed.class, asker.answer());
    assertEquals(2, world.sent.sent.size());
  }

  @Test
  void shouldReportTheAgeOfTheOldestMessageThatIsNotAcknowledged() {
    // given
    deploy();
    acknowledge(0, 1);
    world.time.pass(2_000);
    deploy();
    acknowledge(2, 2);

    // when
    world.time.pass(1_000);

    // then
    assertEquals(new OutboxReport(1, 3, 3_000, 0), partition.replica(0).outbox());
    assertEquals(new OutboxReport(1, 0, 0, 0), partition.replica(1).outbox(), "of a follower");

    // when
    acknowledge(1, 1);

    // then
    assertEquals(new OutboxReport(1, 3, 1_000, 0), partition.replica(0).outbox());

    // when
    acknowledge(3, 2);

    // then
    assertEquals(new OutboxReport(1, 0, 0, 0), partition.replica(0).outbox());
  }

  @Test
  void shouldSendOneDeliveryAtATime() {
    // given
    deploy();

    // when
    deploy();
    deploy();

    // then
    assertEquals(List.of(2, 3), world.sent.partitions());

    // when
    acknowledge(0, 1);

    // then: what has come together meanwhile
    assertEquals(List.of(2, 3, 2), world.sent.partitions());
    assertEquals(2, messages(2).firstNumber());
    assertEquals(2, messages(2).messages().size());
  }

  @Test
  void shouldSendVeryManyMessagesPieceByPiece() {
    // given
    deploy();
    for (int i = 0; i < 100; i++) deploy();

    // when
    acknowledge(0, 1);

    // then
    assertEquals(64, messages(2).messages().size());

    // when
    acknowledge(2, 65);

    // then
    assertEquals(66, messages(3).firstNumber());
    assertEquals(36, messages(3).messages().size());
  }

  @Test
  void shouldSendLargeMessagesInSeveralDeliveries() {
    // given
    deploy();
    for (int i = 0; i < 9; i++) deploy();

    partition.log.maxEntryBytes(10_000_000);

    // when
    world.codec.commandBytes = 300_000;
    acknowledge(0, 1);

    // then
    assertEquals(3, messages(2).messages().size());

    // when: each is larger than a delivery should be
    world.codec.commandBytes = 3_000_000;
    acknowledge(2, 4);

    // then
    assertEquals(5, messages(3).firstNumber());
    assertEquals(1, messages(3).messages().size());
  }

  @Test
  void shouldFitADeliveryIntoASmallLogEntry() {
    // given
    for (int i = 0; i < 10; i++) deploy();

    // when: an entry has 64 kB
    world.codec.commandBytes = 10_000;
    acknowledge(0, 1);

    // then
    assertEquals(3, messages(2).messages().size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSendAMessageInPiecesThatIsTooLarge(boolean isRefusedByTheConnection) {
    // given
    var model = ModelBuilder.process("large").start("start").build();
    var file = world.resources.largeFile("large.bpmn", 70_000, model);
    partition.submit(new DeployResources(List.of(file), EngineFixture.TENANT));
    partition.log.settle();

    // when
    FakeBrokers.Sent whole = world.sent.sent.getFirst();
    if (isRefusedByTheConnection) whole.refuse(Reason.MALFORMED);
    else whole.answer(new Rejection(Rejection.Reason.EXCEEDED_BATCH_RECORD_SIZE, "too large"));

    // then
    assertEquals(0, lastPiece().offset());
    assertEquals(32_768, lastPiece().bytes().length);

    // when: the next piece gets lost
    world.sent.last().answer(new Answer.Done(32_768));
    world.time.pass(1);
    world.sent.last().refuse(Reason.TIMEOUT);
    world.time.pass(60);

    // then
    assertEquals(32_768, lastPiece().offset());

    // when
    world.sent.last().answer(new Answer.Done(65_536));
    world.time.pass(1);
    assertEquals(lastPiece().totalBytes() - 65_536, lastPiece().bytes().length);
    acknowledge(world.sent.sent.size() - 1, 1);

    // then
    assertEquals(0, partition.state(0).mailboxes().get(2).unacknowledgedCount());
    assertEquals(List.of(), world.errors);
  }

  private ReceivePiece lastPiece() {
    return (ReceivePiece) world.sent.last().command();
  }

  @Test
  void shouldTellOnceOfMessagesThatAreNotTaken() {
    // given
    deploy();

    // when
    for (int i = 0; i < 5; i++) {
      world
          .sent
          .last()
          .answer(new Rejection(Rejection.Reason.EXCEEDED_BATCH_RECORD_SIZE, "too large"));
      world.time.pass(4_000);
    }

    // then
    assertEquals(7, world.sent.sent.size());
    assertEquals(1, world.errors.size(), world.errors::toString);
    assertTrue(world.errors.getFirst().contains("too large"), world.errors::toString);
  }

  @Test
  void shouldSendAgainUntilItIsAcknowledged() {
    // given
    deploy();

    // when
    world.sent.sent.getFirst().refuse(Reason.TIMEOUT);
    world.time.pass(60);

    // then
    assertEquals(List.of(2, 3, 2), world.sent.partitions());
    assertEquals(messages(0), messages(2));

    // when: the receiver's answer is that of an older state
    world.sent.last().answer(new Answer.MessagesReceived(0));
    world.time.pass(4_000);

    // then
    assertEquals(List.of(2, 3, 2, 2), world.sent.partitions());
  }

  @Test
  void shouldLearnOfAnotherLeader() {
    // given
    deploy();

    // when
    world.sent.sent.getFirst().refuse(Reason.NOT_LEADER, 2);
    world.time.pass(60);

    // then
    assertEquals(List.of("2 -> 2"), world.membership.corrections);
    assertEquals(2, world.sent.last().nodeId());
  }

  @Test
  void shouldWaitUntilAPartitionHasALeader() {
    // given
    world.membership.lead(2, -1);
    deploy();
    assertEquals(List.of(3), world.sent.partitions());

    // when
    world.membership.lead(2, 1);
    world.time.pass(10_000);

    // then
    assertEquals(List.of(3, 2), world.sent.partitions());
  }

  @Test
  void shouldLeaveItToTheNextLeader() {
    // given
    deploy();

    // when
    partition.elect(1);

    // then: it sends what is not acknowledged
    assertEquals(List.of(2, 3, 2, 3), world.sent.partitions());

    // when
    world.sent.sent.get(0).refuse(Reason.TIMEOUT);
    acknowledge(1, 1);
    world.time.pass(60_000);

    // then: the former leader is silent
    assertEquals(List.of(2, 3, 2, 3), world.sent.partitions());

    // when
    acknowledge(2, 1);
    acknowledge(3, 1);

    // then
    assertEquals(0, partition.state(1).mailboxes().get(2).unacknowledgedCount());
    assertEquals(0, partition.state(1).mailboxes().get(3).unacknowledgedCount());
    partition.assertReplicasAgree();
  }

  @Test
  void shouldHaveABackupMarkedBeforeWhatWasSentAfterwardsIsDelivered() {
    // given
    partition.submit(new MarkBackup(5));
    partition.log.settle();

    // when
    deploy();

    // then
    assertEquals(new MarkBackup(5), world.sent.sent.getFirst().command());

    // when
    world.sent.sent.getFirst().answer(new Answer.BackupMarked(5, true));

    // then
    assertEquals(1, messages(2).firstNumber());

    // when: it knows of it from then on
    world.sent.last().answer(new Answer.MessagesReceivedSince(1, 5));
    partition.log.settle();
    deploy();

    // then
    assertEquals(2, messages(3).firstNumber());
  }

  @Test
  void shouldMarkABackupBeforeItCountsOnWhatWasReceivedAfterwards() {
    // given
    deploy();

    // when
    world.sent.sent.getFirst().answer(new Answer.MessagesReceivedSince(1, 5));
    partition.log.settle();

    // then
    assertEquals(5, partition.state(0).backupMark().backupId());
    assertEquals(0, partition.state(0).mailboxes().get(2).unacknowledgedCount());
  }

  private Asker deploy() {
    String id = "p" + ++deployments;
    Asker asker =
        partition.submit(partition.deployment(ModelBuilder.process(id).start("start").end("end")));
    partition.log.settle();
    return asker;
  }

  private ReceiveMessages messages(int i) {
    return (ReceiveMessages) world.sent.sent.get(i).command();
  }

  private void acknowledge(int i, long upToNumber) {
    world.sent.sent.get(i).answer(new Answer.MessagesReceived(upToNumber));
    partition.log.settle();
  }
}
