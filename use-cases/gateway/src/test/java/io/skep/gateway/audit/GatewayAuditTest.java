package io.skep.gateway.audit;

import static io.skep.gateway.audit.GatewayAuditUseCase.PERIOD_MS;
import static io.skep.gateway.audit.GatewayAuditUseCase.SOON_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteAttempts;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.HeapBudget;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GatewayAuditTest implements CommandGateway, OperatorLog {
  private final SimulatedTime time = new SimulatedTime();
  private final FakeMembership membership = FakeMembership.withLeaders(3, 3);
  private final GatewayAuditUseCase attempts =
      new GatewayAuditUseCase(GatewaySettings.defaults(), () -> this, membership, time, this);
  private final List<NoteAttempts> notes = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private boolean isAway;
  private boolean isSilent;
  private int responses;

  @Override
  public void info(String message) {}

  @Override
  public void warn(String message) {
    warnings.add(message);
  }

  @Override
  public void error(String message, Throwable cause) {
    throw new AssertionError(message, cause);
  }

  @Override
  public void send(
      PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
    if (isSilent) return;
    if (!isAway) notes.add((NoteAttempts) command);
    listener.onReply(
        isAway
            ? new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "full", -1)
            : new Reply.Answered(new Answer.Done(-1)));
  }

  @Override
  public HeapBudget room() {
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

  private void succeed(Act act) {
    attempts.succeeded(new Caller("ada", Set.of(), List.of()), List.of(act), () -> responses++);
  }

  @Test
  void shouldWriteEachSuccessfulCallBeforeItsResponse() {
    // when
    for (int i = 0; i < 50; i++) succeed(AuditAction.EXPORT.on("", "").at(Routing.key(2, 7)));

    // then
    assertEquals(50, responses);
    assertEquals(50, written().size());
    assertEquals(2, notes.getFirst().partitionId());
    assertEquals(0, time.scheduled());
    assertEquals(List.of(), warnings);
  }

  @Test
  void shouldRespondAndLogTheEntryIfThePartitionDoesNotAnswer() {
    // given
    isSilent = true;
    succeed(AuditAction.BACKUP.on("7", "a\nb"));
    time.pass(SucceededCalls.LONGEST_WAIT_MS - 1);
    assertEquals(0, responses);

    // when
    time.pass(1);

    // then
    assertEquals(1, responses);
    assertTrue(warnings.getFirst().contains("'ada', entity: '7', description: 'backup: a b'"));
  }

  @Test
  void shouldSendRefusedEntriesAgainAndSayWhichAreLost() {
    // given
    isAway = true;
    for (int i = 0; i <= SucceededCalls.MAX_RETRYING; i++)
      succeed(AuditAction.BACKUP.on("" + i, ""));
    time.pass(3 * SucceededCalls.RETRY_MS);

    // when
    isAway = false;
    time.pass(SucceededCalls.RETRY_MS);

    // then
    assertEquals(SucceededCalls.MAX_RETRYING + 1, responses);
    assertEquals(SucceededCalls.MAX_RETRYING, written().size());
    assertTrue(warnings.getLast().contains("is lost"), warnings::getLast);
    assertEquals(0, time.scheduled());
  }

  @Test
  void shouldRecordRepeatedAccessToASecretOncePerMinute() {
    // when
    for (int i = 0; i < 100; i++) succeed(AuditAction.SECRET_ACCESS.on("secret" + i % 2, ""));
    time.pass(SucceededCalls.ACCESS_PERIOD_MS);
    succeed(AuditAction.SECRET_ACCESS.on("secret0", ""));

    // then
    assertEquals(101, responses);
    assertEquals(
        List.of("secret0", "secret1", "secret0"),
        written().stream().map(entry -> entry.act().id()).toList());
  }

  @Test
  void shouldRecordAClientsAccessToPersonalDataOnThePartitionOfEachInstance() {
    // given
    var client = new Caller("app", Set.of(), List.of(), true, Grants.NONE);
    var acts = new ArrayList<Act>();
    for (int i = 0; i < 90; i++)
      acts.add(AuditAction.PERSONAL_DATA_ACCESS.on("", "").at(Routing.key(1 + i % 3, 1 + i)));

    // when
    for (int i = 0; i < 2; i++) attempts.succeeded(client, acts, () -> responses++);

    // then
    assertEquals(2, responses);
    assertEquals(90, written().size());
    for (NoteAttempts note : notes)
      for (Attempt entry : note.attempts())
        assertEquals(note.partitionId(), Routing.ofKey(entry.act().key()));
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
  void shouldLimitTheEntriesOfOneActorAndStillLogAnother() {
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
  void shouldWriteNothingOfAClientsWork() {
    // when
    var client = new Caller("bot", Set.of(), List.of(), true, Grants.NONE);
    attempts.refused(new Refusal(client, Operation.DEPLOY, "DeployResource", "no"));
    time.pass(PERIOD_MS);

    // then
    assertEquals(List.of(), notes);
  }
}
