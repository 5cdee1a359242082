package io.skep.partition.log;

import static io.skep.partition.log.SequencerFixture.MAX_IN_FLIGHT;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Commands that wait behind slow entries: timeouts, and clients' own evaluations.
class SequencerIsolationTest {
  private static final Command EXPRESSION =
      new EvaluateExpression("=1", JsonObject.empty(), "<default>", 0);

  private final SequencerFixture fixture = new SequencerFixture();

  @BeforeEach
  void leadWithEntryInFlight() {
    fixture.log.elect(fixture.member);
    fixture.submit(0);
  }

  @Test
  void shouldDropCommandsWhoseCallersHaveTimedOut() {
    // given
    var callers =
        List.of(
            send(new ResolveIncident(1)),
            send(new ResolveIncident(2)),
            send(new ResolveIncident(3)),
            send(EXPRESSION));
    for (int i : new int[] {0, 2, 3}) callers.get(i).leftMs = 0;

    // when
    fixture.log.settle();

    // then
    assertEquals("c c", entries());
    assertEquals(2, SequencerFixture.number(fixture.applied.getLast().commands().getFirst()));
    for (int i : new int[] {0, 2, 3}) assertDropped(callers.get(i));
    assertEquals(3, fixture.overdue);
    assertEquals(0, fixture.sequencer.inFlight());
  }

  @Test
  void shouldRefuseDuringStallWhileCallerStillWaits() {
    // given
    var callers = List.of(send(new ResolveIncident(1)), send(EXPRESSION));

    // when
    callers.forEach(caller -> caller.leftMs = OverdueCommands.MAX_EARLY_MS + 1);
    fixture.time.pass(14_000);

    // then
    assertFalse(callers.stream().anyMatch(Asker::isTold));

    // when
    callers.forEach(caller -> caller.leftMs = OverdueCommands.MAX_EARLY_MS);
    fixture.time.pass(OverdueCommands.CHECK_MS);

    // then
    callers.forEach(SequencerIsolationTest::assertDropped);
    assertEquals(1, fixture.sequencer.inFlight());
    assertEquals(0, fixture.time.scheduled());
    fixture.log.settle();
    assertEquals("c", entries());
  }

  @Test
  void shouldRunCommandWithShortTimeoutThatHasHardlyWaited() {
    // given
    Asker caller = send(new ResolveIncident(1));
    caller.leftMs = 20;

    // when
    fixture.time.pass(80);
    fixture.log.settle();

    // then
    assertInstanceOf(Answer.Done.class, caller.answer());
  }

  @Test
  void shouldNotDropWhatEndsWorkOrComesFromMembers() {
    // given
    var callers =
        List.of(
            send(new CancelProcessInstance(1)),
            send(new CompleteJob(1, JsonObject.empty())),
            send(new ContinueBatches()),
            fixture.submit(1));
    callers.forEach(caller -> caller.leftMs = -1);

    // when
    fixture.time.pass(60_000);
    fixture.log.settle();

    // then
    callers.forEach(caller -> assertInstanceOf(Answer.Done.class, caller.answer()));
    assertEquals(0, fixture.overdue);
  }

  @Test
  void shouldGiveEachSlowEvaluationAnEntry() {
    // when
    send(EXPRESSION);
    send(new EvaluateDecision("d", 0, JsonObject.empty(), "<default>"));
    send(new EvaluateConditional(JsonObject.empty(), 0, "<default>"));
    send(Envelopes.numbered(EXPRESSION, 7, 1));
    fixture.log.settle();

    // then
    assertEquals("c E E E E", entries());
  }

  @Test
  void shouldBatchEvaluationsOnlyWhileTheyAreQuick() {
    // when
    fixture.entryNanos = 1_000_000;
    for (int i = 0; i < 7; i++) send(EXPRESSION);
    fixture.log.settle();
    fixture.entryNanos = 1_000_000_000;
    for (int i = 0; i < 3; i++) send(EXPRESSION);
    fixture.log.settle();

    // then
    assertEquals("c E EE EEEE E E E", entries());
  }

  @Test
  void shouldAlternateBetweenEvaluationsAndOtherCommands() {
    // given
    for (int i = 0; i < 4; i++) fixture.submit(EXPRESSION, 20_000);

    // when
    for (int i = 0; i < 4; i++) {
      assertEquals(1, fixture.member.underWay());
      send(new CancelProcessInstance(i));
      fixture.log.commit();
      fixture.member.apply();
    }
    fixture.log.settle();

    // then
    assertEquals("c E cc E cc E E", entries());
  }

  @Test
  void shouldAdmitOtherCommandsWhileEvaluationsAreAtTheLimit() {
    // given
    var evaluations = new ArrayList<Asker>();
    for (int i = 0; i <= MAX_IN_FLIGHT; i++) evaluations.add(send(EXPRESSION));

    // when
    Asker other = send(new ResolveIncident(1));
    fixture.log.settle();

    // then
    assertEquals(Reply.Reason.RESOURCE_EXHAUSTED, evaluations.removeLast().refusal());
    evaluations.forEach(each -> assertInstanceOf(Answer.Done.class, each.answer()));
    assertInstanceOf(Answer.Done.class, other.answer());
  }

  @Test
  void shouldRefuseWaitingEvaluationsWhenLeadershipEnds() {
    // given
    Asker caller = send(EXPRESSION);

    // when
    fixture.log.elect(fixture.other);

    // then
    assertEquals(Reply.Reason.NOT_LEADER, caller.refusal());
    assertEquals(0, fixture.sequencer.inFlight());
  }

  private Asker send(Command command) {
    return fixture.submitWithTimeout(command, 15_000);
  }

  private static void assertDropped(Asker caller) {
    assertEquals(Reply.Reason.RESOURCE_EXHAUSTED, caller.refusal());
    assertTrue(((Reply.Refused) caller.reply()).message().contains("The command did not run"));
  }

  /// A word for each entry, with `E` for an evaluation and `c` for any other command.
  private String entries() {
    return fixture.applied.stream()
        .map(
            entry ->
                entry.commands().stream()
                    .map(each -> each.kind().isEvaluation() ? "E" : "c")
                    .collect(joining()))
        .collect(joining(" "));
  }
}
