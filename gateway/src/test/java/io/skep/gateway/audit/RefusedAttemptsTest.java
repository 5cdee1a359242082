package io.skep.gateway.audit;

import static io.skep.gateway.audit.RefusedAttemptsUseCase.PERIOD_MS;
import static io.skep.gateway.audit.RefusedAttemptsUseCase.SOON_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteAttempts;
import io.skep.domain.engine.process.audit.Act;
import io.skep.domain.engine.process.audit.Subject;
import io.skep.domain.engine.process.audit.Verb;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.Caller;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.CommandRoom;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RefusedAttemptsTest implements CommandGateway {
  private final SimulatedTime time = new SimulatedTime();
  private final FakeMembership membership = FakeMembership.withLeaders(3, 3);
  private final RefusedAttemptsUseCase attempts =
      new RefusedAttemptsUseCase(GatewaySettings.defaults(), () -> this, membership, time);
  private final List<NoteAttempts> notes = new ArrayList<>();
  private boolean isAway;

  @Override
  public void send(
      PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
    if (!isAway) notes.add((NoteAttempts) command);
    listener.onReply(
        isAway
            ? new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "full", -1)
            : new Reply.Answered(new Answer.Done(-1)));
  }

  @Override
  public CommandRoom room() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void giveUp() {}

  private void cancel(String name, Object key) {
    String call = "POST /v2/process-instances/%s/cancellation".formatted(key);
    attempts.refused(
        new Refusal(new Caller(name, Set.of(), List.of()), Operation.CANCEL_INSTANCE, call, "no"));
  }

  private List<Attempt> written() {
    return notes.stream().flatMap(note -> note.attempts().stream()).toList();
  }

  private List<Integer> times() {
    return written().stream().map(Attempt::times).toList();
  }

  @Test
  void shouldWriteTheFirstSoonAndCountTheOthers() {
    // when
    cancel("eve", 7);
    time.pass(SOON_MS);
    for (int i = 0; i < 1_000; i++) cancel("eve", 7);
    time.pass(SOON_MS);

    // then
    assertEquals(List.of(1), times());
    time.pass(PERIOD_MS);
    assertEquals(List.of(1, 1_000), times());
    assertEquals(0, time.scheduled());
  }

  @Test
  void shouldBoundOneActorAndStillTellOfAnother() {
    // when
    for (int i = 1; i <= 5_000; i++) {
      cancel("eve", i);
      time.pass(10);
    }
    cancel("bob", 7);
    time.pass(PERIOD_MS);

    // then
    assertEquals(5_001, times().stream().mapToInt(Integer::intValue).sum());
    assertTrue(written().size() <= AttemptCounts.MOST_OF_ACTOR + 3, written()::toString);
    assertTrue(
        written().stream()
            .anyMatch(one -> one.actor().name().equals("bob") && one.act().key() == 7));
  }

  @Test
  void shouldBoundManyActors() {
    // when
    for (int i = 0; i < 5_000; i++) cancel("user" + i, 7);
    time.pass(PERIOD_MS);

    // then
    assertEquals(AttemptCounts.MOST + 1, written().size());
    assertEquals(5_000, times().stream().mapToInt(Integer::intValue).sum());
  }

  @Test
  void shouldWriteWhereTheThingIsAndElseOnTheFirstPartition() {
    for (Object key :
        List.of(Routing.key(2, 7), Routing.key(9, 7), "9".repeat(30), "x".repeat(9_000))) {
      // when
      cancel("eve", key);
      time.pass(SOON_MS);
    }

    // then
    assertEquals(List.of(2, 1, 1, 1), notes.stream().map(NoteAttempts::partitionId).toList());
    Act first = written().getFirst().act();
    assertEquals(
        Act.on(Subject.PROCESS_INSTANCE, Verb.CANCEL, Routing.key(2, 7)), first.described(""));
    assertEquals(Act.MOST_CHARS, written().getLast().act().description().length());
  }

  @Test
  void shouldKeepWhatAPartitionDoesNotTake() {
    // given
    isAway = true;
    attempts.failedSignIn("ada");
    time.pass(3 * PERIOD_MS);
    attempts.failedSignIn("ada");

    // when
    isAway = false;
    time.pass(PERIOD_MS);

    // then
    assertEquals(List.of(2), times());
  }

  @Test
  void shouldWriteWhatAClientTriesWithTheDirectory() {
    // when
    var client = new Caller("bot", Set.of(), List.of(), true, Grants.NONE);
    attempts.refused(new Refusal(client, Operation.CREATE_USER, "POST /v2/users", "no"));
    time.pass(PERIOD_MS);

    // then
    assertEquals(List.of(1), times());
  }

  @Test
  void shouldWriteNothingOfAClientsWorkOrToFormerBrokers() {
    // when
    var client = new Caller("bot", Set.of(), List.of(), true, Grants.NONE);
    attempts.refused(new Refusal(client, Operation.DEPLOY, "DeployResource", "no"));
    time.pass(PERIOD_MS);
    membership.commonLogicVersion = 5;
    cancel("eve", 7);
    time.pass(PERIOD_MS);

    // then
    assertEquals(List.of(), notes);
  }
}
