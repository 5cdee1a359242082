package io.skep.gateway.commands;

import static io.skep.gateway.commands.CommandGatewayFixture.CANCEL;
import static io.skep.gateway.commands.CommandGatewayFixture.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.SimulatedTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Commands whose leader was replaced, or is gone, while they were on their way. They have no
/// numbers, so the gateway reports each one that it stops waiting for. See [CommandRetriesTest].
class ReplacedLeadersTest {
  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final SimulatedTime time = fixture.time;
  private final FakeBrokers brokers = fixture.brokers;
  private final List<Reply> replies = fixture.replies;

  private static FakeMembership withoutNumbers() {
    return FakeMembership.withLeaders(3, 3).unreplicated();
  }

  @Test
  void shouldNotWaitForALeaderThatHasBeenReplaced() {
    // given
    var membership = withoutNumbers();
    fixture.gateway(membership).send(CANCEL, 0, replies::add);

    // when: the former leader says nothing, it may have stopped
    membership.replace(2, 2);
    time.pass(LeaderCallsUseCase.GRACE_MS - 1);

    // then
    assertEquals(List.of(), replies);

    // when
    time.pass(1);

    // then: it may have been run
    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
    assertEquals(1, brokers.sent.size());
    assertEquals(0, fixture.leaders.waiting());

    // when: the former leader goes on
    brokers.last().answer(DONE);

    // then
    assertEquals(1, replies.size());
  }

  @Test
  void shouldSendToTheNextLeaderWhatTheFormerOneWasNeverSent() {
    // given
    var membership = withoutNumbers();
    brokers.connected = false;
    fixture.gateway(membership).send(CANCEL, 0, replies::add);

    // when
    membership.replace(2, 2);
    time.pass(LeaderCallsUseCase.GRACE_MS);

    // then
    assertEquals(2, brokers.sent.size());
    assertEquals(2, brokers.last().nodeId());
    assertEquals(List.of(), replies);
  }

  @Test
  void shouldTakeTheAnswerOfAFormerLeaderThatKnows() {
    // given
    var membership = withoutNumbers();
    fixture.gateway(membership).send(CANCEL, 0, replies::add);

    // when: it has handed over, and says so
    membership.lead(2, 2);
    time.pass(1_000);

    // then
    assertEquals(List.of(), replies);

    // when
    brokers.last().refuse(Reason.NOT_LEADER, 2);
    brokers.last().answer(DONE);

    // then
    assertEquals(List.of(new Answered(DONE)), replies);
    assertEquals(2, brokers.sent.size());
  }

  @Test
  void shouldTakeTheAnswerOfAReplacedLeaderThatComesInTime() {
    // given
    var membership = withoutNumbers();
    fixture.gateway(membership).send(CANCEL, 0, replies::add);

    // when
    membership.replace(2, 2);
    time.pass(LeaderCallsUseCase.GRACE_MS - 1);
    brokers.last().answer(DONE);
    time.pass(1);

    // then
    assertEquals(List.of(new Answered(DONE)), replies);
  }

  @Test
  void shouldNotWaitForABrokerThatIsGone() {
    // given
    var membership = withoutNumbers();
    fixture.gateway(membership).send(CANCEL, 0, replies::add);

    // when
    membership.die(1);
    time.pass(LeaderCallsUseCase.GRACE_MS);

    // then
    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
  }

  @Test
  void shouldNotWaitForALeaderThatWasReplacedWhileItWasSentTo() {
    // given
    var membership = withoutNumbers();
    var gateway = fixture.gateway(membership);
    brokers.onSend = () -> membership.replace(2, 2);

    // when
    gateway.send(CANCEL, 0, replies::add);
    time.pass(LeaderCallsUseCase.GRACE_MS);

    // then
    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
  }
}
