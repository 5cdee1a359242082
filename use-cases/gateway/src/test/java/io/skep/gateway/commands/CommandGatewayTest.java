package io.skep.gateway.commands;

import static io.skep.gateway.commands.CommandGatewayFixture.CANCEL;
import static io.skep.gateway.commands.CommandGatewayFixture.CREATE;
import static io.skep.gateway.commands.CommandGatewayFixture.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.AuditSettings;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import io.skep.port.out.SimulatedTime;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Commands for one partition: who is asked, how often, and for how long.
class CommandGatewayTest {
  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final SimulatedTime time = fixture.time;
  private final FakeBrokers brokers = fixture.brokers;
  private final List<Reply> replies = fixture.replies;

  @Test
  void shouldSendToTheLeaderOfTheKeysPartition() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(3, 3));

    // when
    gateway.send(CANCEL, 0, replies::add);
    brokers.last().answer(DONE);

    // then
    assertEquals(2, brokers.last().partitionId());
    assertEquals(1, brokers.last().nodeId());
    assertEquals(15_000, brokers.last().timeoutMs());
    assertEquals(List.of(new Answered(DONE)), replies);
  }

  @Test
  void shouldSayWhatTheAuditLogKeeps() {
    // given
    var membership = FakeMembership.withLeaders(3, 3);
    var gateway = fixture.gateway(membership);
    int ofUsers = AuditSettings.DEFAULT.ofUsers();
    int ofClients = AuditSettings.DEFAULT.ofClients();

    // when, then
    gateway.send(AttributedCommand.ofProved(CANCEL, "ada", false, ""), 0, replies::add);
    assertEquals(new AttributedCommand(CANCEL, "ada", false, ofUsers), brokers.last().command());
    gateway.send(AttributedCommand.ofProved(CANCEL, "bot", true, ""), 0, replies::add);
    assertEquals(new AttributedCommand(CANCEL, "bot", true, ofClients), brokers.last().command());
  }

  @Test
  void shouldDeployOnTheFirstPartition() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    gateway.send(new DeployResources(List.of(), "<default>"), 500, replies::add);

    // then
    assertEquals(1, brokers.last().partitionId());
    assertEquals(500, brokers.last().timeoutMs());
  }

  @Test
  void shouldWaitLongerForEachMegabyteOfADeployment() {
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));
    var file = new Resource("a.txt", new byte[1_100_000]);

    gateway.send(new DeployResources(List.of(file, file), "<default>"), 0, replies::add);

    assertEquals(45_000, brokers.last().timeoutMs());
  }

  @Test
  void shouldRefuseKeysOfNoPartitionAtOnce() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    for (long key : new long[] {0, -1, Routing.key(4, 1)}) {
      gateway.send(new CancelProcessInstance(key), 0, replies::add);
    }

    // then
    assertEquals(0, brokers.sent.size());
    assertEquals(Collections.nCopies(3, Reason.NO_SUCH_PARTITION), fixture.reasons());
    assertTrue(((Refused) replies.get(1)).message().contains("partition -1"));
  }

  @Test
  void shouldWaitForALeader() {
    // given
    var membership = new FakeMembership(1, 3);
    var gateway = fixture.gateway(membership);

    // when
    gateway.send(CANCEL, 0, replies::add);
    time.pass(1_000);
    membership.lead(1, 0);
    time.pass(1_000);

    // then
    assertEquals(0, brokers.sent.size());

    // when
    membership.lead(2, 0);

    // then
    assertEquals(2, brokers.last().partitionId());
    assertEquals(13_000, brokers.last().timeoutMs());
    brokers.last().answer(DONE);
    assertEquals(List.of(new Answered(DONE)), replies);
    assertEquals(0, time.scheduled());
  }

  @Test
  void shouldGiveUpWhenNobodyLeadsInTime() {
    // given
    var gateway = fixture.gateway(new FakeMembership(1, 3));

    // when
    gateway.send(CANCEL, 0, replies::add);
    gateway.send(CREATE, 0, replies::add);
    time.pass(14_999);

    // then
    assertEquals(List.of(), replies);

    // when
    time.pass(1);

    // then
    assertEquals(List.of(Reason.UNREACHABLE, Reason.UNREACHABLE), fixture.reasons());
  }

  @Test
  void shouldSayWhyBeforeTheClientGivesUp() {
    // given
    var gateway = fixture.gateway(new FakeMembership(1, 0));

    // when
    gateway.send(CANCEL, 0, 9_500, replies::add);
    time.pass(9_500);

    // then
    assertEquals(List.of(Reason.UNREACHABLE), fixture.reasons());
    assertEquals(
        "Expected to reach a broker, but none is known yet",
        ((Refused) replies.getFirst()).message());
  }

  @Test
  void shouldNotOutlastTheClientWhileBrokersCannotBeReached() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 2));
    gateway.send(CANCEL, 0, 1_000, replies::add);

    // when
    for (int answered = 0; time.nowMs() < 2_000; time.pass(1)) {
      while (answered < brokers.sent.size()) {
        brokers.sent.get(answered++).refuse(Reason.UNREACHABLE);
      }
    }

    // then
    assertEquals(List.of(Reason.UNREACHABLE), fixture.reasons());
  }

  @Test
  void shouldHaveNoCommandTakeLongerThanItsClientWaits() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 2));

    // when
    gateway.send(CANCEL, 60_000, 900, replies::add);

    // then
    assertEquals(900, brokers.last().timeoutMs());
  }

  @Test
  void shouldTellWhoStillWaitsWhenItStops() {
    // given: one that was sent, one whose partition has no leader
    var membership = FakeMembership.withLeaders(1, 3);
    membership.lead(3, -1);
    var gateway = fixture.gateway(membership);
    gateway.send(CANCEL, 0, replies::add);
    gateway.send(new CancelProcessInstance(Routing.key(3, 1)), 0, replies::add);

    // when
    gateway.giveUp();

    // then
    assertEquals(List.of(Reason.INTERRUPTED, Reason.UNREACHABLE), fixture.reasons());

    // when
    gateway.send(CANCEL, 0, replies::add);

    // then
    assertEquals(Reason.UNREACHABLE, fixture.reasons().getLast());
    assertEquals(0, time.scheduled());
  }

  @Test
  void shouldSayWhichPartitionHadNoLeader() {
    // given
    var membership = FakeMembership.withLeaders(1, 2);
    membership.lead(2, -1);

    // when
    fixture.gateway(membership).send(CANCEL, 0, replies::add);
    time.pass(15_000);

    // then
    assertEquals(List.of(Reason.NOT_LEADER), fixture.reasons());
    assertTrue(((Refused) replies.getFirst()).message().contains("partition 2"));
  }

  @Test
  void shouldAskTheLeaderThatItIsToldOfAtOnce() {
    // given
    var membership = FakeMembership.withLeaders(3, 3);
    var gateway = fixture.gateway(membership);

    // when
    gateway.send(CANCEL, 0, replies::add);
    brokers.last().refuse(Reason.NOT_LEADER, 2);

    // then
    assertEquals(List.of("2 -> 2"), membership.corrections);
    assertEquals(2, brokers.sent.size());
    assertEquals(2, brokers.last().nodeId());
  }

  @Test
  void shouldAskAgainALittleLaterIfNobodyKnowsTheLeader() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(3, 3));

    // when
    gateway.send(CANCEL, 0, replies::add);
    brokers.last().refuse(Reason.NOT_LEADER);

    // then
    assertEquals(1, brokers.sent.size());

    // when
    time.pass(200);

    // then
    assertEquals(2, brokers.sent.size());
    assertEquals(List.of(), replies);
  }

  @Test
  void shouldNotBeSentBackAndForthWithoutEnd() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(2, 2));
    gateway.send(CANCEL, 0, replies::add);

    // when
    for (int answered = 0; replies.isEmpty(); ) {
      while (answered < brokers.sent.size()) {
        var asked = brokers.sent.get(answered++);
        asked.refuse(Reason.NOT_LEADER, 1 - asked.nodeId());
      }
      time.pass(1);
    }

    // then
    assertTrue(brokers.sent.size() < 100, () -> "asked " + brokers.sent.size() + " times");
    assertEquals(List.of(Reason.NOT_LEADER), fixture.reasons());
  }

  @Test
  void shouldTryAgainWhatDidNotReachItsBroker() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 2));

    // when
    gateway.send(CANCEL, 0, replies::add);
    brokers.last().refuse(Reason.UNREACHABLE);
    time.pass(10);
    brokers.last().answer(DONE);

    // then
    assertEquals(2, brokers.sent.size());
    assertEquals(List.of(new Answered(DONE)), replies);
  }

  @ParameterizedTest
  @EnumSource(names = {"INTERRUPTED", "TIMEOUT", "INTERNAL", "MALFORMED"})
  void shouldNotTryAgainWhatMayHaveBeenRunOrNeverWill(Reason reason) {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    for (Command command : List.of(CANCEL, CREATE)) {
      gateway.send(command, 0, replies::add);
      brokers.last().refuse(reason);
      time.pass(20_000);
    }

    // then
    assertEquals(2, brokers.sent.size());
    assertEquals(List.of(reason, reason), fixture.reasons());
  }

  @Test
  void shouldSayThatAnOlderBrokerCannotReadTheCommand() {
    // given
    var membership = FakeMembership.withLeaders(1, 3);
    membership.commonLogicVersion = Engine.LOGIC_VERSION - 1;

    // when
    fixture.gateway(membership).send(CANCEL, 0, replies::add);
    brokers.last().refuse(Reason.MALFORMED);

    // then
    var refused = (Refused) replies.getFirst();
    assertEquals(Reason.MALFORMED, refused.reason());
    assertTrue(refused.message().contains("upgrade them, then try again"), refused.message());
  }

  @Test
  void shouldPassOnThatThePartitionHasTooMuchToDo() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));

    // when
    gateway.send(CANCEL, 0, replies::add);
    brokers.last().refuse(Reason.RESOURCE_EXHAUSTED);

    // then
    assertEquals(List.of(Reason.RESOURCE_EXHAUSTED), fixture.reasons());
  }

  @Test
  void shouldRepeatACompletionThatWaitsForBufferedMessagesUntilItsTimeIsUp() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(1, 3));
    var complete = new CompleteJob(Routing.key(1, 7), JsonObject.empty(), null, "", "");

    // when
    gateway.send(complete, 3_000, replies::add);
    int attempts = 0;
    for (; replies.isEmpty() && attempts < 10; attempts++) {
      brokers.last().answer(new Answer.Redirected(1));
      time.pass(1_000);
    }

    // then
    assertTrue(attempts > 1);
    assertEquals(List.of(Reason.UNREACHABLE), fixture.reasons());
    assertTrue(replies.getFirst().toString().contains("report buffered messages"));
  }

  @Test
  void shouldStartOverIfAMessageIsRedirectedToAnUnknownPartition() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(3, 3));
    int home = new Routing(3).ofCorrelationKey("A");
    var publish =
        new MessageCommand.PublishMessage("paid", "A", 0, "", JsonObject.empty(), "<default>");
    gateway.send(publish, 0, replies::add);

    // when
    brokers.last().answer(new Answer.Redirected(4));
    time.pass(1_000);

    // then
    assertEquals(List.of(), replies);
    assertEquals(home, brokers.last().partitionId());
    brokers.last().answer(DONE);
    assertEquals(List.of(new Answered(DONE)), replies);
  }

  @Test
  void shouldFollowARedirectionAndSendTheNextBusinessIdStraightToItsHome() {
    // given
    var gateway = fixture.gateway(FakeMembership.withLeaders(3, 3));
    int home = new Routing(3).ofCorrelationKey("A");
    var create =
        new CreateProcessInstance("order", -1, 0, JsonObject.empty(), null, "<default>")
            .with(List.of(), new InstanceDetails(List.of(), "A", List.of()));

    // when
    gateway.send(create, 0, replies::add);
    brokers.last().answer(new Answer.Redirected(home));
    time.pass(1_000);

    // then
    assertEquals(home, brokers.last().partitionId());
    brokers.last().answer(DONE);
    assertEquals(List.of(new Answered(DONE)), replies);
    for (int i = 0; i < 3; i++) {
      gateway.send(create, 0, replies::add);
      assertEquals(home, brokers.last().partitionId());
    }
  }
}
