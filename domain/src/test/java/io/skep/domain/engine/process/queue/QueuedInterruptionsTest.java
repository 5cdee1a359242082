package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.problem.ProblemCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Results that arrive behind a queued event which ends their element.
class QueuedInterruptionsTest {
  private static final Assignment NO_ONE = new Assignment(null, null, null, null, null, null, null);

  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  private void start(ModelBuilder model) {
    partition.deploy(model);
    partition.create("order", "{\"id\":\"a\"}");
  }

  private void setPaused(String id, boolean isPaused) {
    partition.process(new SetProcessPaused(new ProcessName(TENANT, id), isPaused));
    partition.settle();
  }

  private void passDeadline() {
    setPaused("order", true);
    partition.pass(Duration.ofHours(2));
    partition.settle();
  }

  private static void assertRefused(Answer answer) {
    assertEquals(ProblemCode.PROCESS_PAUSED, assertInstanceOf(Rejection.class, answer).code());
  }

  @Test
  void shouldRefuseAResultAndAnErrorBehindADeadline() {
    // given
    start(order().task("work").interruptedBy("late", Events.after("PT1H")).task("escalate"));
    ActivatedJob job = partition.activate("work");
    passDeadline();

    // when
    assertRefused(partition.complete(job, "{}"));
    assertRefused(partition.throwError(job, "failed", "{}"));
    setPaused("order", false);

    // then
    assertRejected(Rejection.Reason.NOT_FOUND, partition.complete(job, "{}"));
    assertEquals(1, partition.elements("escalate").size());
  }

  @Test
  void shouldRefuseToCompleteAUserTaskBehindItsDeadline() {
    start(order().userTask("check", NO_ONE).interruptedBy("late", Events.after("PT1H")));
    long taskKey = partition.element("check").part(PartKind.USER_TASK);

    passDeadline();

    assertRefused(partition.process(new CompleteUserTask(taskKey, json("{}"), "")).answer());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRefuseAResultBehindAnEventOfItsCaller(boolean isSignal) {
    // given
    partition.deploy(ModelBuilder.process("part").start("begin").task("work"));
    var event = isSignal ? Events.signal("stop") : Events.message("stop", "id");
    start(
        order()
            .parallel("fork")
            .task("first")
            .task("second")
            .at("fork")
            .call("call", "part")
            .interruptedBy("stopped", event));
    ActivatedJob first = partition.activate("first");
    ActivatedJob job = partition.activate("work");
    setPaused("order", true);
    partition.complete(first, "{}");

    // when
    if (isSignal) partition.broadcast("stop", "{}");
    else partition.publish("stop", "a", "{}");

    // then
    assertRefused(partition.complete(job, "{}"));
  }

  @Test
  void shouldRefuseAListenersResultBehindADeadline() {
    start(
        order()
            .userTask("check", NO_ONE)
            .heardBy(JobKind.CREATING_LISTENER, "prepare")
            .interruptedBy("late", Events.after("PT1H")));
    ActivatedJob job = partition.activate("prepare");

    passDeadline();

    assertRefused(partition.complete(job, "{}"));
  }

  @Test
  void shouldAcceptTheResultOfACancelingListenerBehindAFurtherDeadline() {
    // given
    start(
        order()
            .subProcess("review")
            .start("begin")
            .userTask("check", NO_ONE)
            .heardBy(JobKind.CANCELING_LISTENER, "tell")
            .interruptedBy("soon", Events.after("PT1M"))
            .endSubProcess()
            .interruptedBy("late", Events.after("PT1H"))
            .task("escalate"));
    partition.pass(Duration.ofMinutes(2));
    ActivatedJob job = partition.activate("tell");
    passDeadline();

    // when
    assertInstanceOf(Answer.Done.class, partition.complete(job, "{}"));
    setPaused("order", false);

    // then
    assertEquals(1, partition.elements("escalate").size());
  }

  @Test
  void shouldOfferNoJobOfACalledInstanceThatAQueuedSignalEnds() {
    // given
    partition.deploy(ModelBuilder.process("part").start("begin").task("work"));
    start(
        order()
            .parallel("fork")
            .task("first")
            .task("second")
            .at("fork")
            .subProcess("around")
            .start("inner")
            .call("call", "part")
            .endSubProcess()
            .interruptedBy("stopped", Events.signal("stop")));
    ActivatedJob first = partition.activate("first");
    setPaused("order", true);
    partition.complete(first, "{}");

    // when
    partition.broadcast("stop", "{}");

    // then
    assertEquals(List.of(), partition.activate("work", 1));
  }

  @Test
  void shouldAcceptAResultBehindAReminder() {
    // given
    start(order().task("work").task("ship").at("work").accompaniedBy("late", Events.after("PT1H")));
    ActivatedJob job = partition.activate("work");
    passDeadline();

    // when
    assertInstanceOf(Answer.Done.class, partition.complete(job, "{}"));
    setPaused("order", false);

    // then
    assertEquals(1, partition.elements("ship").size());
  }

  @Test
  void shouldNotTakeALateListenersResultForThatOfTheCancelListener() {
    // given
    partition.deploy(
        ModelBuilder.process("part")
            .processHeardBy(JobKind.START_LISTENER, "prepare")
            .processHeardBy(JobKind.CANCEL_LISTENER, "tell")
            .start("begin")
            .task("work"));
    start(order().parallel("fork").call("call", "part").at("fork").task("stop").terminate("kill"));
    ActivatedJob job = partition.activate("prepare");
    ActivatedJob stop = partition.activate("stop");
    setPaused("order", true);
    partition.complete(stop, "{}");

    // when
    assertInstanceOf(Answer.Done.class, partition.complete(job, "{}"));
    setPaused("order", false);

    // then
    assertEquals(1, partition.elements("call").size());
    partition.work("tell");
    partition.assertNothingLeft();
  }
}
