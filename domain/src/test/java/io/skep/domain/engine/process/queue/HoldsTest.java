package io.skep.domain.engine.process.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a hold stops, and what it must not stop.
class HoldsTest extends HeldPartition {
  @Test
  void shouldLetAnElementTakeThePlaceOfOneThatEndsAboveTheLimit() {
    // given
    partition.deploy(oneTask("order").task("second").type("work"));
    for (int i = 0; i < 5; i++) partition.create("order");

    // when
    hold("order", 2);
    partition.work("work");

    // then
    assertEquals(5, partition.elements("second").size());
  }

  @Test
  void shouldContinueAllStepsAfterARelease() {
    // given
    partition.deploy(loop(20));
    hold("loop", 5);
    partition.create("loop");
    partition.create("loop");

    // when
    release();

    // then
    assertEquals(40, partition.state().jobs().size());
  }

  @Test
  void shouldCountAllVersionsOfAProcessButNoOtherProcess() {
    // given
    partition.deploy(loop(20));
    partition.deploy(oneTask("other"));
    hold("loop", 5);
    partition.create("loop");

    // when
    partition.deploy(loop(21));
    partition.create("loop");
    partition.create("other");
    settle();

    // then
    assertEquals(5, elementsOf("loop"));
    assertEquals(1, elementsOf("other"));
  }

  @Test
  void shouldCompleteElementsThatWaitForNothing() {
    // given
    partition.deploy(
        ModelBuilder.process("fork")
            .start("start")
            .parallel("split")
            .pass("a")
            .at("split")
            .pass("b")
            .at("split")
            .pass("c"));
    hold("fork", 2);

    // when
    partition.create("fork");
    settle();

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldFinishAnInterruptionThatTakesSeveralTurns() {
    // given
    partition.deploy(loop(10).interruptedBy("stop", Events.signal("stop")));
    partition.create("loop");
    hold("loop", 2);
    partition.limitFollowUps(3);

    // when
    partition.broadcast("stop", "{}");
    settle();

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldCancelInstancesAtTheLimit() {
    // given
    partition.deploy(loop(10));
    long kept = partition.create("loop");
    long running = partition.create("loop");
    hold("loop", 2);
    long waiting = partition.create("loop");
    partition.limitFollowUps(3);

    // when
    partition.cancel(running);
    partition.cancel(waiting);
    settle();

    // then
    assertEquals(11, elementsOf("loop"));
    assertFalse(partition.isRunning(running));
    assertFalse(partition.isRunning(waiting));
    assertTrue(partition.isRunning(kept));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldTerminateTheCalledInstancesOfAHeldProcess(boolean isCanceled) {
    // given
    partition.deploy(oneTask("called"));
    partition.deploy(
        ModelBuilder.process("caller")
            .start("start")
            .each(Each.times(6))
            .call("call", "called")
            .interruptedBy("stop", Events.signal("stop")));
    long other = partition.create("called");
    hold("called", 1);
    long caller = partition.create("caller");
    partition.limitFollowUps(3);

    // when
    if (isCanceled) partition.cancel(caller);
    else partition.broadcast("stop", "{}");
    settle();

    // then
    assertFalse(partition.isRunning(caller));
    assertEquals(other, partition.element("called").key());
  }

  @Test
  void shouldNotStopTheCalledInstancesOfAHeldCaller() {
    // given
    partition.deploy(oneTask("called"));
    partition.deploy(
        ModelBuilder.process("caller").start("start").each(Each.times(6)).call("call", "called"));
    partition.create("caller");

    // when
    hold("caller", 2);

    // then
    assertEquals(6, workOff("caller", 7));
    partition.assertNothingLeft();
  }

  @Test
  void shouldFireSingleTimersAndTimeOutJobsAndExpireMessages() {
    // given
    partition.deploy(loop(2).interruptedBy("late", Events.after("PT2H")));
    partition.create("loop");
    hold("loop", 3);
    partition.publish("unused", "key", "{}");
    assertEquals(2, partition.activate("work", 10).size());

    // when
    partition.pass(Duration.ofHours(1));

    // then
    assertEquals(0, partition.state().messages().size());
    assertEquals(2, partition.activate("work", 10).size());

    // when
    partition.pass(Duration.ofHours(1));
    settle();

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldLetCyclesAndStartTimersWaitUntilThereIsRoom() {
    // given
    partition.deploy(
        ModelBuilder.process("remind")
            .startOnTimer("start", Events.every("R2/PT1H"))
            .task("work")
            .accompaniedBy("again", Events.every("R/PT1M"))
            .task("reminder"));
    hold("remind", 3);

    // when
    partition.pass(Duration.ofHours(5));

    // then
    assertEquals(1, partition.elements("remind").size());
    assertEquals(2, partition.elements("reminder").size());
    assertEquals(Long.MAX_VALUE, partition.engine().nextDueAtMs());

    // when
    partition.work("reminder");
    partition.pass(Duration.ZERO);

    // then
    assertEquals(2, partition.elements("remind").size());
    assertEquals(1, partition.elements("reminder").size());
  }

  @Test
  void shouldNotLetABoundaryTimerOvertakeACompletedJob() {
    // given
    partition.deploy(
        oneTask("order").task("next").at("work").interruptedBy("late", Events.after("PT1M")));
    partition.create("order");
    partition.create("order");
    hold("order", 1);

    // when
    partition.complete(partition.activate("work"), "{}");
    partition.pass(Duration.ofMinutes(2));
    release();

    // then
    assertEquals(1, partition.elements("next").size());
  }

  @Test
  void shouldNotLetABoundaryTimerOvertakeTheEndOfAnAdHocSubProcess() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .adHoc("solve", AdHocDraft.chosenBy(StaticText.string("agent")))
            .task("tool")
            .endSubProcess()
            .task("next")
            .at("solve")
            .interruptedBy("late", Events.after("PT1M")));
    partition.create("order");
    hold("order", 0);

    // when
    var done = new JobResult(List.of(), true, false);
    partition.process(new CompleteJob(partition.activate("agent").key(), JsonObject.empty(), done));
    partition.pass(Duration.ofMinutes(2));
    release();

    // then
    assertEquals(1, partition.elements("next").size());
  }

  @Test
  void shouldKeepTheHoldAndItsStepsAcrossARestart() {
    // given
    partition.deploy(loop(10));
    hold("loop", 4);
    partition.create("loop");

    // when
    partition.restart();

    // then
    assertFalse(partition.engine().hasBacklog());
    assertEquals(10, workOff("loop", 4 + MARGIN));
    partition.assertNothingLeft();
  }

  @Test
  void shouldKeepQueuedStepsOfASuspendedInstanceUntilItIsResumed() {
    // given
    partition.deploy(loop(10));
    hold("loop", 4);
    long instance = partition.create("loop");
    partition.process(new SuspendProcessInstance(instance));

    // when
    release();

    // then
    assertEquals(3, partition.state().jobs().size());

    // when
    partition.process(new ResumeProcessInstance(instance));

    // then
    assertEquals(10, partition.state().jobs().size());
  }

  @Test
  void shouldMoveQueuedStepsToTheTargetOfAMigration() {
    // given
    partition.deploy(loop(10));
    long target =
        partition
            .deploy(
                ModelBuilder.process("target")
                    .start("start")
                    .pass("shifts-the-indexes")
                    .each(Each.times(10))
                    .task("work"))
            .key();
    hold("loop", 4);
    long instance = partition.create("loop");

    // when
    var mappings = List.of(new Mapping("work", "work"));
    Answer answer =
        partition.process(new MigrateProcessInstance(instance, target, mappings)).answer();
    settle();

    // then
    assertInstanceOf(Answer.Done.class, answer);
    assertEquals(0, elementsOf("loop"));
    assertEquals(11, elementsOf("target"));
  }

  @Test
  void shouldTerminateAtOnceButActivateOnlyWithRoomInAModification() {
    // given
    partition.deploy(oneTask("order").task("next"));
    long instance = partition.create("order");
    long terminated = partition.element("work").key();
    partition.create("order");
    hold("order", 1);

    // when
    var next = new Activation("next", -1, List.of());
    partition.process(new ModifyProcessInstance(instance, List.of(next), List.of(terminated)));
    settle();

    // then
    assertNull(partition.state().elements().get(terminated));
    assertEquals(List.of(), partition.elements("next"));

    // when
    release();

    // then
    assertEquals(instance, partition.element("next").processInstanceKey());
  }

  @Test
  void shouldExportAndImportQueuedSteps() {
    // given
    partition.deploy(loop(10));
    hold("loop", 4);
    long instance = partition.create("loop");
    var other = new Partitions(1);
    other.deploy(loop(10));

    // when
    Transfers.install(
        other, Transfers.export(partition.state(), instance).instance(), ImportOptions.USUAL);
    other.settle();

    // then
    assertEquals(10, other.get(1).state().jobs().size());
  }

  @Test
  void shouldLetACatchUpWaitForHeldSteps() {
    // given: the held step subscribes to a message that came before the deadline
    partition.deploy(oneTask("order"));
    partition.create("order");
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .subProcess("wait")
            .start("wait-start")
            .waitFor("paid", Events.message("paid", "key"))
            .endSubProcess()
            .interruptedBy("late", Events.after("PT10M"))
            .at("wait")
            .task("ship"));
    hold("order", 2);
    long instance = partition.create("order", "{\"key\":\"a\"}");
    partition.process(new SuspendProcessInstance(instance));
    partition.publish("paid", "a", "{}");
    partition.pass(Duration.ofMinutes(20));

    // when
    partition.process(new ResumeProcessInstance(instance));
    settle();
    partition.pass(Duration.ofMinutes(1));
    release();

    // then
    assertEquals(instance, partition.element("ship").processInstanceKey());
  }
}
