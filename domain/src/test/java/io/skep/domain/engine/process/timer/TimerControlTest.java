package io.skep.domain.engine.process.timer;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimerControlTest {
  private static final long HOUR_MS = 3_600_000;
  private static final Command PAUSE = new PauseStartTimers("report", TENANT, false);

  private final EngineFixture partition = new EngineFixture();

  private long start(ModelBuilder model) {
    return partition.create(partition.deploy(model).bpmnProcessId());
  }

  private static ModelBuilder napping() {
    return ModelBuilder.process("p").start("start").waitFor("nap", Events.after("PT1H")).end("end");
  }

  private static ModelBuilder reminding(String cycle) {
    return ModelBuilder.process("p")
        .start("start")
        .task("work")
        .accompaniedBy("remind", Events.every(cycle))
        .task("nag");
  }

  private static ModelBuilder report(TimerDefinition timer) {
    return ModelBuilder.process("report").startOnTimer("time", timer).task("write");
  }

  private long timerAt(String element) {
    return partition.element(element).parts(PartKind.TIMER)[0];
  }

  private long starter() {
    return partition.state().startTimers().all().getFirst().key();
  }

  private Answer run(Command command) {
    return partition.process(command).answer();
  }

  private void resume(boolean catchUp) {
    run(new ResumeStartTimers("report", TENANT, catchUp));
    run(new TriggerDue());
  }

  private long minutesToNext() {
    return (partition.engine().nextDueAtMs() - START_MS) / 60_000;
  }

  @Test
  void shouldFireNow() {
    long instance = start(napping());
    var fire = new FireTimer(timerAt("nap"));

    assertRejected(Reason.NOT_FOUND, run(RestrictedCommand.of(fire, List.of("other"))));
    assertEquals(new Answer.Done(instance), run(fire));

    partition.assertNothingLeft();
    assertRejected(Reason.NOT_FOUND, run(fire));
  }

  @Test
  void shouldDecideAnEventBasedGateway() {
    var model = ModelBuilder.process("p").start("start").firstOf("race");
    model.waitFor("late", Events.after("PT1H")).task("cancel");
    start(model.at("race").waitFor("paid", Events.signal("paid")).task("ship"));

    run(new FireTimer(timerAt("race")));

    partition.work("cancel");
    partition.assertNothingLeft();
  }

  @Test
  void shouldInterruptByABoundaryEvent() {
    start(
        ModelBuilder.process("p")
            .start("start")
            .task("work")
            .interruptedBy("late", Events.after("PT1H"))
            .end("end"));

    run(new FireTimer(timerAt("work")));

    partition.assertNothingLeft();
  }

  @Test
  void shouldCountAFiringOfACycleAndKeepItsNextDate() {
    start(reminding("R2/PT1H"));
    partition.pass(Duration.ofMinutes(10));

    run(new FireTimer(timerAt("work")));

    assertEquals(60, minutesToNext());
    partition.pass(Duration.ofDays(1));
    assertEquals(2, partition.elements("nag").size());
  }

  @Test
  void shouldFireAtItsNewDateAndNotBefore() {
    start(napping());
    var move = new RescheduleTimer(timerAt("nap"), TimerChange.to(START_MS + 5 * HOUR_MS));

    Answer answer = run(move);

    assertEquals(new Answer.Done(timerAt("nap")), answer);
    assertRejected(Reason.NOT_FOUND, run(move));
    assertEquals(300, minutesToNext());
    for (var beyond : List.of(TimerChange.by(Long.MAX_VALUE), TimerChange.by(-2 * START_MS)))
      assertRejected(Reason.INVALID_ARGUMENT, run(new RescheduleTimer(timerAt("nap"), beyond)));
    partition.pass(Duration.ofHours(5));
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @CsvSource({
    "R/PT1H,-20,120",
    "R/PT1H,20,120",
    "R/PT1H,130,240",
    "0 0 * * * *,-20,120",
    "0 0 * * * *,130,240"
  })
  void shouldMoveOneTimeOfACycleAndKeepItsRhythm(String cycle, long minutes, long next) {
    for (boolean isStart : List.of(false, true)) {
      // given
      var own = new TimerControlTest();
      if (isStart) own.partition.deploy(report(Events.every(cycle)));
      else own.start(reminding(cycle));

      // when
      for (long step : List.of(minutes - 1, 1L)) {
        long key = isStart ? own.starter() : own.timerAt("work");
        own.run(new RescheduleTimer(key, TimerChange.by(step * 60_000)));
        own.partition.restart();
      }

      // then
      assertEquals(60 + minutes, own.minutesToNext());
      own.partition.pass(Duration.ofMinutes(60 + minutes));
      assertEquals(1, own.partition.elements(isStart ? "write" : "nag").size());
      assertEquals(next, own.minutesToNext());
    }
  }

  @Test
  void shouldKeepANewDateAndTheRhythmInAMigration() {
    long instance = start(reminding("R/PT1H"));
    run(new RescheduleTimer(timerAt("work"), TimerChange.by(-HOUR_MS / 2)));
    long target = partition.deploy(reminding("R/PT1H").versionTag("2")).key();

    var mappings = List.of(new Mapping("work", "work"), new Mapping("remind", "remind"));
    run(new MigrateProcessInstance(instance, target, mappings));

    assertEquals(target, partition.element("work").definition().key());
    assertEquals(30, minutesToNext());
    partition.pass(Duration.ofMinutes(30));
    assertEquals(120, minutesToNext());
  }

  @Test
  void shouldMoveButNotFireTheTimerOfASuspendedInstance() {
    long instance = start(napping());
    run(new SuspendProcessInstance(instance));

    assertRejected(Reason.INVALID_STATE, run(new FireTimer(timerAt("nap"))));
    run(new RescheduleTimer(timerAt("nap"), TimerChange.by(HOUR_MS)));

    assertEquals(Long.MAX_VALUE, partition.engine().nextDueAtMs());
    run(new ResumeProcessInstance(instance));
    assertEquals(120, minutesToNext());
  }

  @Test
  void shouldMoveTimersByABatchThatOutlastsARestart() {
    long instance = start(napping());
    partition.deploy(report(Events.every("R/PT1H")));
    var items =
        List.of(new BatchItem(timerAt("nap"), instance), new BatchItem(starter(), starter()));

    run(new CreateBatch(1, 0, BatchWork.rescheduling(TimerChange.by(HOUR_MS)), items));
    partition.restart();
    run(new ContinueBatches());

    assertEquals(120, minutesToNext());
  }

  @Test
  void shouldStayPausedThroughDeploymentsDeletionsAndRestarts() {
    // given
    long first = partition.deploy(report(Events.every("R/PT1H"))).key();
    run(PAUSE);

    // when
    long second = partition.deploy(report(Events.every("R/PT2H"))).key();
    partition.pass(Duration.ofHours(3));
    run(new DeleteResource(second));
    partition.restart();
    partition.pass(Duration.ofHours(3));
    run(new DeleteResource(first));
    partition.deploy(report(Events.every("R/PT3H")));
    partition.pass(Duration.ofHours(4));

    // then
    assertEquals(List.of(), partition.elements("write"));
    assertRejected(Reason.INVALID_STATE, run(PAUSE));
    resume(false);
    assertEquals(12 * 60, minutesToNext());
    assertRejected(Reason.INVALID_STATE, run(new ResumeStartTimers("report", TENANT, false)));
  }

  @ParameterizedTest
  @CsvSource({"false,0", "true,1"})
  void shouldSkipMissedDatesOrMakeUpForThemOnce(boolean catchUp, int atOnce) {
    partition.deploy(report(Events.every("R3/PT1H")));
    run(PAUSE);
    partition.pass(Duration.ofMinutes(330));

    resume(catchUp);

    assertEquals(atOnce, partition.elements("write").size());
    assertEquals(360, minutesToNext());
    partition.pass(Duration.ofDays(1));
    assertEquals(3, partition.elements("write").size());
  }

  @ParameterizedTest
  @CsvSource({"false,0", "true,1"})
  void shouldHoldAPastDateOfAProcessThatIsDeployedLater(boolean catchUp, int started) {
    assertRejected(Reason.NOT_FOUND, run(PAUSE));
    run(new PauseStartTimers("report", TENANT, true));
    partition.deploy(report(Events.on("2001-01-01T00:00:00Z")));
    partition.pass(Duration.ofHours(1));
    assertEquals(List.of(), partition.elements("write"));

    resume(catchUp);

    assertEquals(started, partition.elements("write").size());
    assertEquals(List.of(), partition.state().startTimers().all());
  }

  @Test
  void shouldStartByHandWhilePaused() {
    partition.deploy(report(Events.every("R/PT1H")));
    run(PAUSE);

    Answer answer = run(new FireTimer(starter()));

    assertEquals(new Answer.Done(partition.element("write").processInstanceKey()), answer);
    assertEquals(Long.MAX_VALUE, partition.engine().nextDueAtMs());
  }

  @Test
  void shouldPauseForOneTenantUntilAPurge() {
    partition.deploy(report(Events.every("R/PT1H")));

    run(new PauseStartTimers("report", "other", true));

    assertEquals(60, minutesToNext());
    assertTrue(partition.state().startTimers().isPaused("report", "other"));
    run(new PurgePartition(List.of()));
    assertFalse(partition.state().startTimers().isPaused("report", "other"));
  }
}
