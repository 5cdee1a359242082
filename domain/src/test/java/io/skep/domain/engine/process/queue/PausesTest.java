package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.problem.ProblemCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PausesTest {
  private final EngineFixture partition = new EngineFixture();

  private static SetProcessPaused pause(String id, boolean isPaused) {
    return new SetProcessPaused(new ProcessName(TENANT, id), isPaused);
  }

  private Step set(String id, boolean isPaused) {
    Step step = partition.process(pause(id, isPaused));
    assertInstanceOf(Answer.Done.class, step.answer());
    partition.settle();
    return step;
  }

  private void deployTasks(String id) {
    partition.deploy(ModelBuilder.process(id).start("start").task("pack").task("ship"));
  }

  private static void assertPaused(Answer answer) {
    Rejection rejection = assertInstanceOf(Rejection.class, answer);
    assertEquals(ProblemCode.PROCESS_PAUSED, rejection.code());
    assertEquals(rejection, new Rejection(rejection.reason(), rejection.message()), "when stored");
  }

  @Test
  void shouldWithholdOnlyItsOwnJobsAndAnnounceThemOnResumption() {
    // given
    deployTasks("order");
    deployTasks("other");
    partition.create("order");
    partition.create("other");

    // when
    set("order", true);
    partition.restart();

    // then
    assertEquals(
        List.of("other"),
        partition.activateAny("pack").stream().map(ActivatedJob::bpmnProcessId).toList());
    assertFalse(JobWaits.isWorthAsking("pack", partition.state()));
    assertEquals(List.of("pack"), set("order", false).availableJobTypes());
    assertEquals("order", partition.activate("pack").bpmnProcessId());
  }

  @Test
  void shouldLimitTheMessagesThatWaitInAnInstanceAndDeliverTheOthersLaterInLogic18() {
    // given
    partition.follow(18);
    partition.limitTo(16);
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("pack")
            .accompaniedBy("changed", Events.message("change", "id"))
            .task("note"));
    long key = partition.create("order", "{\"id\":\"a\"}");
    set("order", true);
    String status = "{\"status\":\"%s\"}".formatted("x".repeat(500_000));

    // when
    for (int i = 0; i < 6; i++) {
      partition.publish("change", "a", status, Duration.ofHours(1));
      partition.restart();
    }

    // then
    assertEquals(4, partition.state().elements().get(key).queuedSteps().commands().size());
    var incident = partition.incident();
    assertTrue(incident.message().contains("paused or held"), incident.message());

    // when
    set("order", false);
    partition.resolve(incident.key());
    partition.settle();

    // then
    assertEquals(6, partition.elements("note").size());
  }

  @Test
  void shouldKeepTheResultOfAnActivatedJobAndStopBeforeTheNextElement() {
    // given
    deployTasks("order");
    long key = partition.create("order");
    ActivatedJob job = partition.activate("pack");
    set("order", true);

    // when
    partition.complete(job, "{\"packed\":true}");
    partition.settle();
    partition.restart();

    // then
    assertEquals("{\"packed\":true}", partition.variables(key));
    assertEquals(ElementState.ACTIVATING, partition.element("ship").state());
    assertEquals(0, partition.state().jobs().size());
    set("order", false);
    partition.work("ship");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseDirectStartsRestartsAndConditionalStarts() {
    // given
    long definition =
        partition
            .deploy(
                ModelBuilder.process("order")
                    .start("start")
                    .startOnCondition("when", Events.condition("x", it -> it.number("x") > 0)))
            .key();
    var start = new OriginalStart("start", 0, "", json("{}"));
    var restart =
        new RestartProcessInstance(
            7, TENANT, "order", -1, 0, json("{}"), List.of(), List.of(), "", start, true);
    List<Command> starts =
        List.of(
            EngineFixture.createCommand("order", "{}"),
            new CreateProcessInstance("", -1, definition, json("{}"), null, TENANT),
            restart,
            new EvaluateConditional(json("{\"x\":1}"), 0, TENANT));

    // when
    set("order", true);

    // then
    for (Command each : starts) assertPaused(partition.process(each).answer());
    assertInstanceOf(
        Answer.ConditionsEvaluated.class,
        partition.process(new EvaluateConditional(json("{\"x\":0}"), 0, TENANT)).answer());
    partition.assertNothingLeft();
    set("order", false);
    for (Command each : starts)
      assertFalse(partition.process(each).answer() instanceof Rejection, each::toString);
  }

  @Test
  void shouldLetInstancesOfMessagesSignalsAndCallsWaitAtTheirStart() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("pack")
            .startOnMessage("read", "go")
            .to("pack")
            .startOnSignal("heard", "go")
            .to("pack"));
    partition.deploy(ModelBuilder.process("parent").start("start").call("call", "order"));
    set("order", true);

    // when
    partition.publish("go", "a", "{\"from\":1}", Duration.ZERO);
    partition.broadcast("go", "{\"from\":2}");
    partition.create("parent", "{\"from\":3}");
    partition.settle();
    partition.restart();

    // then
    assertEquals(3, partition.elements("order").size());
    assertEquals(List.of(), partition.elements("pack"));
    set("order", false);
    List<ActivatedJob> jobs = partition.activateAny("pack");
    assertEquals(
        List.of("{\"from\":1}", "{\"from\":2}", "{\"from\":3}"),
        jobs.stream().map(job -> job.variables().toString()).toList());
    jobs.forEach(job -> partition.complete(job, "{}"));
    partition.assertNothingLeft();
  }

  @Test
  void shouldKeepEveryMessageOfANonInterruptingEvent() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("pack")
            .accompaniedBy("changed", Events.message("change", "id"))
            .task("note"));
    partition.create("order", "{\"id\":\"a\"}");
    set("order", true);

    // when
    for (int i = 0; i < 3; i++) partition.publish("change", "a", "{}", Duration.ofSeconds(1));
    partition.settle();
    partition.pass(Duration.ofHours(1));

    // then
    assertEquals(List.of(), partition.elements("note"));
    set("order", false);
    assertEquals(3, partition.elements("note").size());
  }

  @Test
  void shouldFireTimersOnlyAfterResumption() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("nap", Events.after("PT1M"))
            .task("pack")
            .startOnTimer("hourly", Events.every("R/PT1H"))
            .task("report"));
    partition.create("order");
    set("order", true);

    // when
    partition.pass(Duration.ofMinutes(200));

    // then
    assertEquals(1, partition.elements("nap").size());
    assertEquals(1, partition.elements("order").size());
    set("order", false);
    partition.pass(Duration.ZERO);
    assertEquals(1, partition.elements("pack").size());
    assertEquals(1, partition.elements("report").size(), "missed dates start one instance");
  }

  @Test
  void shouldRunARefusedStartWhenItsIdempotencyKeyIsRepeated() {
    // given
    deployTasks("order");
    var start =
        new IdempotentCommand(
            EngineFixture.createCommand("order", "{}"),
            new KeyedRequest(1, 2, 3, 3_600_000, false));
    set("order", true);
    assertPaused(partition.process(start).answer());

    // when
    set("order", false);

    // then
    assertInstanceOf(Answer.InstanceCreated.class, partition.process(start).answer());
  }

  @Test
  void shouldLetAnImportedInstanceWait() {
    // given
    var partitions = new Partitions(1);
    EngineFixture first = partitions.get(1);
    partitions.deploy(ModelBuilder.process("order").start("start").task("pack"));
    first.process(pause("order", true));
    String file =
        "{'formatVersion':1,'source':'old','id':'a','process':{'id':'order','version':1},'children':[{'elementId':'pack'}]}";

    // when
    Transfers.install(partitions, json(file.replace('\'', '"')), ImportOptions.USUAL);
    partitions.settle();

    // then
    assertEquals(List.of(), first.activateAny("pack"));
    first.process(pause("order", false));
    partitions.settle();
    assertEquals(1, first.activateAny("pack").size());
  }

  @Test
  void shouldCancelAWaitingInstance() {
    // given
    deployTasks("order");
    long key = partition.create("order");
    ActivatedJob job = partition.activate("pack");
    set("order", true);
    partition.complete(job, "{}");

    // when
    partition.cancel(key);
    partition.settle();

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunCancelListenersAfterResumption() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .processHeardBy(JobKind.CANCEL_LISTENER, "refund")
            .start("start")
            .task("pack"));
    long key = partition.create("order");
    set("order", true);

    // when
    partition.cancel(key);
    partition.settle();

    // then
    assertEquals(List.of(), partition.elements("pack"));
    assertEquals(List.of(), partition.activateAny("refund"));
    set("order", false);
    partition.work("refund");
    partition.assertNothingLeft();
  }

  @Test
  void shouldLeaveThePauseOfItsJobsInForce() {
    // given
    deployTasks("order");
    partition.create("order");
    partition.process(new PauseProcess(new PausedProcess(TENANT, "order"), true));

    // when
    set("order", true);
    set("order", false);

    // then
    assertEquals(List.of(), partition.activateAny("pack"));
    partition.create("order");
  }

  @Test
  void shouldKeepTheTimeOfTheFirstPauseAndRejectAnUnknownProcess() {
    // given
    deployTasks("order");
    set("order", true);
    partition.pass(Duration.ofMinutes(1));

    // when
    set("order", true);
    Answer unknown = partition.process(pause("ordr", true)).answer();
    Answer otherTenant =
        partition.process(new SetProcessPaused(new ProcessName("other", "order"), true)).answer();

    // then
    assertRejected(Rejection.Reason.NOT_FOUND, unknown);
    assertRejected(Rejection.Reason.NOT_FOUND, otherTenant);
    assertEquals(
        List.of(new Pause(new ProcessName(TENANT, "order"), EngineFixture.START_MS)),
        Pauses.of(partition.state()).all());
  }

  @Test
  void shouldPauseAndResumeOnOtherPartitions() {
    // given
    var partitions = new Partitions(2);
    EngineFixture second = partitions.get(2);
    partitions.deploy(ModelBuilder.process("order").start("start").task("pack"));
    second.create("order");
    var announced = new ArrayList<String>();
    second.onStep(step -> announced.addAll(step.availableJobTypes()));

    // when
    partitions.get(1).process(pause("order", true));
    partitions.settle();

    // then
    assertPaused(second.process(EngineFixture.createCommand("order", "{}")).answer());
    assertEquals(List.of(), second.activateAny("pack"));
    partitions.get(1).process(pause("order", false));
    partitions.settle();
    assertEquals(List.of("pack"), announced);
  }
}
