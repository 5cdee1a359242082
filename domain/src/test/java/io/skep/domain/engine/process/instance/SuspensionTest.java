package io.skep.domain.engine.process.instance;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuspensionTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder task() {
    return ModelBuilder.process("order").start("start").task("work").end("end").at("work");
  }

  @Test
  void shouldNotHandOutJobsUntilResumed() {
    // given
    partition.deploy(task());
    long instance = partition.create("order");
    long job = partition.element("work").part(PartKind.JOB);
    long other = partition.create("order");

    // when
    suspend(instance);

    // then
    List<ActivatedJob> jobs = partition.activate("work", 10);
    assertEquals(List.of(other), jobs.stream().map(ActivatedJob::processInstanceKey).toList());
    var stream =
        new StreamJobs(
            1, "work", "w", 1_000, List.of(), List.of(), 1_000_000, List.of(job), null, false);
    assertEquals(new Answer.JobsActivated(List.of(), false), partition.process(stream).answer());

    // when
    resume(instance);

    // then
    assertEquals(job, partition.activate("work").key());
  }

  @Test
  void shouldRefuseWorkersUntilResumed() {
    // given
    partition.deploy(task());
    long instance = partition.create("order");
    ActivatedJob job = partition.activate("work");

    // when
    suspend(instance);

    // then
    assertRejected(Reason.INVALID_STATE, partition.complete(job, "{}"));
    assertRejected(Reason.INVALID_STATE, partition.fail(job, 0, 0));
    assertRejected(Reason.INVALID_STATE, partition.throwError(job, "no", "{}"));

    // when
    resume(instance);
    partition.complete(job, "{}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldHandOutAgainWhatWorkersLostMeanwhile() {
    // given
    partition.deploy(task());
    long late = partition.create("order");
    partition.activate("work");
    long givenBack = partition.create("order");
    ActivatedJob second = partition.activate("work");
    suspend(late);
    suspend(givenBack);

    // when
    partition.process(YieldJobs.of(List.of(second)));
    partition.pass(Duration.ofHours(1));

    // then
    assertEquals(List.of(), partition.activate("work", 10));

    // when
    partition.restart();
    resume(late);
    resume(givenBack);

    // then
    partition.work("work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldFireWhatWasMissedOnceWhenResumed() {
    // given
    partition.deploy(task().accompaniedBy("tick", Events.every("R/PT10S")).task("check"));
    long instance = partition.create("order");

    // when
    suspend(instance);
    partition.restart();
    partition.pass(Duration.ofSeconds(45));

    // then
    assertEquals(Long.MAX_VALUE, partition.engine().nextDueAtMs());
    assertEquals(List.of(), partition.elements("check"));

    // when
    resume(instance);
    partition.pass(Duration.ZERO);

    // then
    assertEquals(1, partition.elements("check").size());
    partition.pass(Duration.ofSeconds(10));
    assertEquals(2, partition.elements("check").size());
  }

  @Test
  void shouldTakeMessagesThatWereKeptMeanwhile() {
    // given
    partition.deploy(
        ModelBuilder.process("order").start("start").receive("wait", Events.message("paid", "id")));
    long instance = partition.create("order", "{\"id\":\"a\"}");

    // when
    suspend(instance);
    partition.publish("paid", "a", "{}", Duration.ZERO);
    partition.publish("paid", "a", "{}", Duration.ofHours(1));

    // then
    assertEquals(1, partition.elements("wait").size());

    // when
    resume(instance);

    // then
    assertEquals(List.of(), partition.elements("wait"));
  }

  @Test
  void shouldLoseMessagesThatWereNotKeptAndTakeThoseToCome() {
    // given
    partition.deploy(
        ModelBuilder.process("order").start("start").receive("wait", Events.message("paid", "id")));
    long instance = partition.create("order", "{\"id\":\"a\"}");
    suspend(instance);
    partition.publish("paid", "a", "{}", Duration.ZERO);

    // when
    resume(instance);

    // then
    assertEquals(1, partition.elements("wait").size());
    partition.publish("paid", "a", "{}", Duration.ZERO);
    partition.assertNothingLeft();
  }

  @Test
  void shouldLoseSignals() {
    // given
    partition.deploy(task().interruptedBy("stop", Events.signal("stop")).end("stopped"));
    long instance = partition.create("order");

    // when
    suspend(instance);
    partition.broadcast("stop", "{}");
    resume(instance);

    // then
    assertEquals(1, partition.elements("work").size());
    partition.broadcast("stop", "{}");
    partition.assertNothingLeft();
  }

  @Test
  void shouldLookAtConditionsOnceResumed() {
    // given
    var many = Events.condition("amount", visible -> visible.number("amount") > 10);
    partition.deploy(task().interruptedBy("many", many).end("stopped"));
    long instance = partition.create("order", "{\"amount\":1}");

    // when
    suspend(instance);
    partition.setVariables(instance, "{\"amount\":11}");

    // then
    assertEquals(1, partition.elements("work").size());

    // when
    resume(instance);

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldTakeStepsInTheirOrderWhenResumed() {
    // given
    deployCalls();
    long instance = partition.create("order");
    List<ActivatedJob> jobs = partition.activate("charge", 2);

    // when: the called instances keep running
    suspend(instance);
    partition.complete(jobs.getLast(), "{\"last\":1}");
    partition.complete(jobs.getFirst(), "{\"last\":2}");

    // then
    assertEquals(1, partition.elements("one").size());
    assertEquals(1, partition.elements("two").size());
    assertEquals("{}", partition.variables(instance));

    // when
    partition.restart();
    resume(instance);

    // then
    assertEquals("{\"last\":2}", partition.variables(instance));
    partition.work("after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndACallActivityWhoseProcessThrowsAnError() {
    // given
    partition.deploy(ModelBuilder.process("payment").start("start").task("charge").end("end"));
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .call("pay", "payment")
            .end("end")
            .at("pay")
            .interruptedBy("refused", Events.error("no-money"))
            .task("remind"));
    long instance = partition.create("order");
    ActivatedJob job = partition.activate("charge");

    // when
    suspend(instance);
    partition.throwError(job, "no-money", "{}");

    // then
    assertEquals(List.of(), partition.elements("pay"));
    assertEquals(List.of(), partition.elements("remind"));

    // when
    resume(instance);

    // then
    partition.work("remind");
    partition.assertNothingLeft();
  }

  @Test
  void shouldBeCancelledWithAllThatWaits() {
    // given
    deployCalls();
    long instance = partition.create("order");
    ActivatedJob job = partition.activate("charge");
    suspend(instance);
    partition.complete(job, "{}");

    // when
    partition.cancel(instance);

    // then
    partition.assertNothingLeft();
    assertTrue(partition.state().elements().suspended().isEmpty());
  }

  @Test
  void shouldAskThoseWhoListenToTheCancellation() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("ask", new Assignment(null, null, null, null, null, null, null))
            .heardBy(JobKind.CANCELING_LISTENER, "canceling"));
    long instance = partition.create("order");
    long task = partition.element("ask").part(PartKind.USER_TASK);

    // when
    suspend(instance);
    var complete = new CompleteUserTask(task, JsonObject.empty(), "");
    assertRejected(Reason.INVALID_STATE, partition.process(complete).answer());
    partition.cancel(instance);

    // then
    partition.work("canceling");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseAllButVariablesAndCancelling() {
    // given
    partition.deploy(task());
    long instance = partition.create("order");
    ActivatedJob job = partition.activate("work");
    partition.fail(job, 0, 0);
    long incident = partition.incident().key();

    // when
    suspend(instance);

    // then
    for (Command command :
        List.of(
            new SuspendProcessInstance(instance),
            new ModifyProcessInstance(instance, List.of(), List.of()),
            new UpdateJobRetries(job.key(), 1),
            new UpdateJobTimeout(job.key(), 1)))
      assertRejected(Reason.INVALID_STATE, partition.process(command).answer());
    assertRejected(Reason.INVALID_STATE, partition.resolve(incident));
    assertInstanceOf(Answer.Done.class, partition.setVariables(instance, "{\"a\":1}"));
    assertInstanceOf(Answer.Done.class, partition.cancel(instance));
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseWhatIsNotThereOrNotSuspended() {
    // given
    partition.deploy(task());
    long instance = partition.create("order");
    long element = partition.element("work").key();

    // when, then
    for (long key : new long[] {1, element}) {
      assertRejected(Reason.NOT_FOUND, partition.process(new SuspendProcessInstance(key)).answer());
      assertRejected(Reason.NOT_FOUND, partition.process(new ResumeProcessInstance(key)).answer());
    }
    assertRejected(
        Reason.INVALID_STATE, partition.process(new ResumeProcessInstance(instance)).answer());
  }

  /// Two calls side by side, and a task behind both.
  private void deployCalls() {
    partition.deploy(ModelBuilder.process("payment").start("start").task("charge").end("end"));
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .call("one", "payment")
            .parallel("join")
            .task("after")
            .end("end")
            .at("fork")
            .call("two", "payment")
            .to("join"));
  }

  private void suspend(long instance) {
    assertInstanceOf(
        Answer.Done.class, partition.process(new SuspendProcessInstance(instance)).answer());
  }

  private void resume(long instance) {
    assertInstanceOf(
        Answer.Done.class, partition.process(new ResumeProcessInstance(instance)).answer());
  }
}
