package io.skep.gateway.commands;

import static io.skep.gateway.commands.CommandGatewayFixture.CANCEL;
import static io.skep.gateway.commands.CommandGatewayFixture.CREATE;
import static io.skep.gateway.commands.CommandGatewayFixture.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.envelope.CommandNumbers;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.domain.engine.admin.erasure.ErasureCommand.ScrubFiles;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A gateway repeats a numbered command whose outcome a leader change has left unknown.
class CommandRetriesTest {
  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final FakeBrokers brokers = fixture.brokers;
  private final List<Reply> replies = fixture.replies;
  private final FakeMembership membership = FakeMembership.withLeaders(3, 3);
  private final CommandGateway gateway = fixture.gateway(membership);

  /// Refuses the last attempt, and waits for the longest backoff.
  private void refuse(Reason reason) {
    brokers.last().refuse(reason);
    fixture.time.pass(200);
  }

  @Test
  void shouldSendTheSameNumberToTheNewLeader() {
    // given
    gateway.send(CANCEL, 0, replies::add);
    var first = assertInstanceOf(NumberedCommand.class, brokers.last().request());

    // when
    membership.replace(2, 2);
    fixture.time.pass(LeaderCallsUseCase.GRACE_MS + 10);
    brokers.last().answer(DONE);

    // then
    assertEquals(2, brokers.last().nodeId());
    assertEquals(first, brokers.last().request());
    assertEquals(List.of(new Answered(DONE)), replies);
  }

  @Test
  void shouldRepeatTheCommandsOfOperatorsToo() {
    var broadcast = fixture.broadcast(membership, new TopologyWatch(membership, fixture.time));
    var answer = broadcast.ask(1, new ScrubFiles(), Answer.Done.class);

    refuse(Reason.INTERRUPTED);
    brokers.last().answer(DONE);

    assertEquals(DONE, answer.getNow(null));
    assertEquals(brokers.sent.get(0).request(), brokers.sent.get(1).request());
  }

  @Test
  void shouldHideTheBackpressureThatRepeatedCommandsCause() {
    // given
    gateway.send(CANCEL, 0, replies::add);
    refuse(Reason.INTERRUPTED);
    brokers.last().answer(DONE);

    // when
    gateway.send(CANCEL, 0, replies::add);
    refuse(Reason.RESOURCE_EXHAUSTED);
    brokers.last().answer(DONE);

    // then
    assertEquals(List.of(new Answered(DONE), new Answered(DONE)), replies);

    // when
    replies.clear();
    fixture.time.pass(1_000);
    gateway.send(CANCEL, 0, replies::add);
    refuse(Reason.RESOURCE_EXHAUSTED);

    // then
    assertEquals(List.of(Reason.RESOURCE_EXHAUSTED), fixture.reasons());
  }

  @Test
  void shouldGiveEqualCommandsDifferentNumbers() {
    gateway.send(CANCEL, 0, replies::add);
    gateway.send(CANCEL, 0, replies::add);
    fixture.gateway(membership).send(CANCEL, 0, replies::add);

    assertNotEquals(brokers.sent.get(0).request(), brokers.sent.get(1).request());
    assertNotEquals(brokers.sent.get(0).request(), brokers.sent.get(2).request());
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_LEADER", "UNREACHABLE", "RESOURCE_EXHAUSTED", "INTERRUPTED"})
  void shouldKeepACreationThatMayHaveRunOnItsPartitionUntilTheDeadline(Reason later) {
    // given
    gateway.send(CREATE, 2_000, replies::add);
    refuse(Reason.INTERRUPTED);

    // when
    for (int i = 0; i < 20 && replies.isEmpty(); i++) refuse(later);

    // then: the response does not claim that the command has not run
    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
    assertEquals(1, Set.copyOf(brokers.partitions()).size());
    assertEquals(1, brokers.sent.stream().map(FakeBrokers.Sent::request).distinct().count());
  }

  @Test
  void shouldSayThatACommandMayHaveRunIfItsAnswerIsLost() {
    gateway.send(CANCEL, 0, replies::add);
    refuse(Reason.INTERRUPTED);

    brokers.last().answer(new Answer.NumberRefused());

    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
    assertEquals(2, brokers.sent.size());
  }

  @Test
  void shouldSendACommandWithoutANumberIfTheFirstAttemptIsRefusedForIt() {
    gateway.send(CANCEL, 0, replies::add);

    brokers.last().answer(new Answer.NumberRefused());
    assertEquals(CANCEL, brokers.last().request());
    refuse(Reason.INTERRUPTED);

    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
    assertEquals(2, brokers.sent.size());
  }

  @Test
  void shouldNotRepeatACommandThatThePartitionMayHaveForgotten() {
    gateway.send(CANCEL, 2 * CommandNumbers.RETRY_MS, replies::add);
    fixture.time.pass(CommandNumbers.RETRY_MS + 1);

    refuse(Reason.INTERRUPTED);

    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
    assertEquals(1, brokers.sent.size());
  }

  @Test
  void shouldSayThatACommandMayHaveRunWhenItStops() {
    gateway.send(CANCEL, 0, replies::add);

    gateway.giveUp();

    assertEquals(List.of(Reason.INTERRUPTED), fixture.reasons());
  }
}
