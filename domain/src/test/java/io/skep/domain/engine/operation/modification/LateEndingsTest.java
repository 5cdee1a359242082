package io.skep.domain.engine.operation.modification;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Repairs;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Modifications whose terminations take long: called instances, and listeners that answer late.
class LateEndingsTest {
  private final EngineFixture partition = new EngineFixture();
  private final Repairs repairs = new Repairs(partition);

  /// What stands at `slow`.
  enum Slow {
    SERVICE_TASK,
    CALL,
    CALL_WITH_CANCEL_LISTENER,
    USER_TASK_WITH_LISTENER,
    SEVERAL_USER_TASKS
  }

  @BeforeEach
  void deployCalled() {
    partition.deploy(ModelBuilder.process("rate").start("rate-start").task("ask"));
    partition.deploy(
        ModelBuilder.process("heard")
            .processHeardBy(JobKind.CANCEL_LISTENER, "tell")
            .start("heard-start")
            .task("ask"));
  }

  private static ModelBuilder draw(Slow slow, ModelBuilder model) {
    return switch (slow) {
      case SERVICE_TASK -> model.task("slow");
      case CALL -> model.call("slow", "rate");
      case CALL_WITH_CANCEL_LISTENER -> model.call("slow", "heard");
      case USER_TASK_WITH_LISTENER -> Repairs.slowTask(model, "slow");
      case SEVERAL_USER_TASKS -> Repairs.slowTask(model.each(Each.times(2)), "slow");
    };
  }

  private static ModelBuilder check() {
    return ModelBuilder.process("order").start("start").subProcess("check").start("check-start");
  }

  private long createInLine(Slow slow) {
    partition.deploy(draw(slow, check()).task("next").end("checked").endSubProcess().task("ship"));
    return partition.create("order");
  }

  private long createWithBranch() {
    var model = Repairs.slowTask(check().parallel("fork"), "slow");
    partition.deploy(model.at("fork").task("scan").endSubProcess().task("ship"));
    return partition.create("order");
  }

  @ParameterizedTest
  @EnumSource
  void shouldCompleteAScopeWhoseTokenIsMovedToItsEnd(Slow slow) {
    // given
    createInLine(slow);

    // when
    repairs.move("slow", "checked");
    partition.restart();
    partition.work("tell");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldActivateWithoutWaitingForAListener() {
    // given
    createInLine(Slow.USER_TASK_WITH_LISTENER);

    // when
    repairs.move("slow", "next");

    // then
    assertEquals(List.of("tell", "next"), repairs.jobs());
    partition.work("next");
    assertEquals(List.of("tell"), repairs.jobs());
    partition.work("tell");
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 500})
  void shouldTerminateACalledInstanceBeforeTheTargetBegins(int followUpsPerTurn) {
    // given
    createInLine(Slow.CALL);
    partition.limitFollowUps(followUpsPerTurn);
    partition.trace();

    // when
    repairs.move("slow", "next");
    partition.settle();

    // then
    assertEquals(
        List.of(
            "CALL_ACTIVITY slow ELEMENT_TERMINATED",
            "SERVICE_TASK next ELEMENT_ACTIVATING",
            "SERVICE_TASK next ELEMENT_ACTIVATED"),
        partition.trace().stream().filter(line -> line.contains(" ELEMENT_")).skip(5).toList());
  }

  @ParameterizedTest
  @CsvSource({"tell, scan", "scan, tell"})
  void shouldCompleteAScopeOfWhichOneBranchIsTerminated(String first, String second) {
    // given
    createWithBranch();

    // when
    repairs.terminate("slow");
    partition.work(first, second);

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldStillCompleteIfTheSameBranchIsTerminatedAgain() {
    // given
    createWithBranch();
    repairs.terminate("slow");
    partition.work("scan");

    // when
    repairs.terminate("slow");
    partition.work("tell");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldTerminateAScopeOnceASecondModificationLeavesNothing() {
    // given
    createWithBranch();
    repairs.terminate("slow");

    // when
    repairs.terminate("scan");
    partition.work("tell");

    // then
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @EnumSource
  void shouldTerminateWhatAModificationLeavesEmpty(Slow slow) {
    // given
    createInLine(slow);

    // when
    repairs.terminate(partition.elements("slow").getFirst().key());
    partition.work("tell");

    // then
    partition.assertNothingLeft();
    assertEquals("PROCESS order ELEMENT_TERMINATED", partition.elementTrace().getLast());
  }

  @Test
  void shouldNotLetAnEventRevivePartOfAnEmptiedInstance() {
    // given
    var model = Repairs.slowTask(check(), "slow").endSubProcess();
    partition.deploy(model.interruptedBy("late", Events.after("PT1H")).task("escalate"));
    partition.create("order");
    repairs.terminate("slow");

    // when
    partition.pass(Duration.ofHours(2));
    partition.work("tell");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldCompleteALoopOfWhichOneActivityIsTerminated() {
    // given
    var model = ModelBuilder.process("order").start("start").each(Each.times(2));
    model.subProcess("each").start("each-start").task("pick");
    partition.deploy(Repairs.slowTask(model, "slow").endSubProcess().task("ship"));
    partition.create("order");
    partition.complete(partition.activate("pick"), "{}");
    repairs.terminate("slow");

    // when
    partition.work("pick");
    long last = partition.elements("slow").getLast().part(PartKind.USER_TASK);
    partition.process(new CompleteUserTask(last, json("{}"), ""));
    partition.work("tell");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldContinueWithTheNextItemAfterAMoveToTheEndOfAnIteration() {
    // given
    var model = ModelBuilder.process("order").start("start").each(Each.times(2).inSequence());
    model.subProcess("each").start("each-start").call("slow", "heard").end("done");
    partition.deploy(model.endSubProcess().task("ship"));
    partition.create("order");

    // when
    repairs.move("slow", "done");
    partition.work("tell", "ask");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldContinueTheCallerAfterAMoveToTheEndOfACalledInstance() {
    // given
    partition.deploy(
        ModelBuilder.process("middle").start("middle-start").call("slow", "heard").end("done"));
    partition.deploy(
        ModelBuilder.process("order").start("start").call("call", "middle").task("ship"));
    partition.create("order");

    // when
    repairs.move("slow", "done");
    partition.work("tell");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldRefuseToEmptyACalledInstanceStepByStep() {
    // given
    var called = ModelBuilder.process("middle").start("middle-start").parallel("fork");
    partition.deploy(Repairs.slowTask(called, "slow").at("fork").task("scan"));
    partition.deploy(ModelBuilder.process("order").start("start").call("call", "middle"));
    partition.create("order");
    repairs.terminate("slow");

    // when
    Answer answer = repairs.terminate("scan");

    // then
    assertRejected(Reason.INVALID_ARGUMENT, answer);
  }

  @Test
  void shouldContinueAfterASuspension() {
    // given
    long instance = createInLine(Slow.CALL_WITH_CANCEL_LISTENER);
    repairs.move("slow", "checked");
    partition.process(new SuspendProcessInstance(instance));

    // when
    partition.work("tell");
    partition.process(new ResumeProcessInstance(instance));

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldTerminateAfterASkippedCallInTheThirdLogic() {
    // given
    partition.follow(3);
    createInLine(Slow.CALL_WITH_CANCEL_LISTENER);

    // when
    repairs.move("slow", "checked");
    partition.work("tell");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldCompleteWhatTheThirdLogicHasModifiedOnceATokenComesToItsEnd() {
    // given
    partition.follow(3);
    createWithBranch();
    repairs.terminate("slow");
    partition.restart();

    // when
    partition.follow(4);
    partition.work("scan", "tell");

    // then
    assertEquals(List.of("ship"), repairs.jobs());
  }

  @Test
  void shouldTerminateWhatTheThirdLogicHasEmptied() {
    // given
    partition.follow(3);
    createInLine(Slow.USER_TASK_WITH_LISTENER);
    repairs.terminate("slow");
    partition.restart();

    // when
    partition.follow(4);
    partition.work("tell");

    // then
    partition.assertNothingLeft();
  }
}
