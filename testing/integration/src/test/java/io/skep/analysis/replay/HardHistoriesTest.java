package io.skep.analysis.replay;

import static io.skep.analysis.replay.OrderModels.boundary;
import static io.skep.analysis.replay.OrderModels.element;
import static io.skep.analysis.replay.OrderModels.flow;
import static io.skep.analysis.replay.OrderModels.model;
import static io.skep.analysis.replay.OrderModels.order;
import static io.skep.analysis.replay.OrderModels.pause;
import static io.skep.analysis.replay.OrderModels.replaced;
import static io.skep.analysis.replay.OrderModels.script;
import static io.skep.analysis.replay.OrderModels.task;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.modification.ModificationCommand;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceReplays.Group;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Instances with unusual inputs, and those that cannot be replayed.
@Tag("slow")
@Tag("analysis")
class HardHistoriesTest {
  private Production production;

  @BeforeEach
  void open(@TempDir Path directory) {
    production = new Production(directory);
  }

  @AfterEach
  void stop() {
    production.close();
  }

  @Test
  void shouldDistinguishTwoSignalsInTheSameMillisecond() {
    // given
    String handler =
        "<subProcess id='events' triggeredByEvent='true'><startEvent id='on' isInterrupting='false'><signalEventDefinition signalRef='s'/></startEvent>%s%s</subProcess>"
            .formatted(script("seen", "string(n)"), flow("on", "seen"));
    Resource model = order(handler, task("pay"));
    production.deploy(model);
    start("{\"n\":1}");
    later(new BroadcastSignal("go", json("{}"), TENANT));
    production.process(new BroadcastSignal("go", json("{\"n\":2}"), TENANT));
    complete();

    // then
    assertEquals(Outcome.SAME, replayed(model).difference().outcome());
  }

  @Test
  void shouldReplayAnAssignmentWhoseListenerHadAnIncident() {
    // given
    String listener =
        "<zeebe:userTask/><zeebe:taskListeners><zeebe:taskListener eventType='assigning' type='=kind'/></zeebe:taskListeners>";
    production.deploy(order(element("userTask", "approve", listener), task("pay")));
    long key = start("{}");
    long taskKey = production.engine.userTasks().getFirst().key();
    later(new AssignUserTask(taskKey, "bob", true, ""));
    later(new SetVariables(key, json("{\"kind\":\"audit\"}"), false));
    later(new ResolveIncident(production.engine.incidents().getFirst().key()));
    complete();
    later(new CompleteUserTask(taskKey, json("{}"), ""));

    complete();

    // then
    assertEquals(
        List.of(
            "START {}",
            "TASK_ASSIGNMENT {}",
            "VARIABLES {'kind':'audit'}",
            "INCIDENT_RESOLUTION {}",
            "JOB_COMPLETION {}",
            "TASK_COMPLETION {}",
            "JOB_COMPLETION {}"),
        production.inputsOf(key));
  }

  /// A buffered message and a due timer occur in the order of their times, which may both be before
  /// the start of the instance.
  @ParameterizedTest
  @CsvSource({"-20,false", "-10,false", "-20,true", "-10,true"})
  void shouldKeepTheOrderOfABufferedMessageAndADueTimer(long dueInMs, boolean hasEarlierTask) {
    // given
    long publishedMs = production.engine.nowMs() + 5;
    String wait =
        "<receiveTask id='pay' messageRef='m'/>"
            + boundary("<timerEventDefinition><timeDate>=due</timeDate></timerEventDefinition>");
    Resource model = hasEarlierTask ? order(task("check"), wait) : order(wait);
    production.deploy(model);
    later(new PublishMessage("paid", "a", 60_000, "", json("{}"), TENANT));
    production.engine.skipTo(publishedMs + 10);
    Instant due = Instant.ofEpochMilli(production.engine.nowMs() + 5 + dueInMs);
    start("{\"id\":\"a\",\"due\":\"%s\"}".formatted(due));
    if (hasEarlierTask) complete();

    // when
    Group group = replayed(model);

    // then
    assertEquals(Outcome.SAME, group.difference().outcome());
    assertEquals(due.toEpochMilli() < publishedMs, group.paths().replayed().contains("aside"));
  }

  @Test
  void shouldBufferMessagesInTheOrderOfTheirPublication() {
    // given a caller that takes the second message before the called instance takes the first
    String call = element("callActivity", "pay", "<zeebe:calledElement processId='child'/>");
    String receive = "<receiveTask id='%s' messageRef='m'/>";
    Resource model = order(receive.formatted("one"), task("check"), receive.formatted("two"), call);
    production.deploy(
        model, model("child", receive.formatted("a"), script("copy", "n"), receive.formatted("b")));
    later(new PublishMessage("paid", "a", 60_000, "", json("{\"n\":1}"), TENANT));
    later(new PublishMessage("paid", "a", 60_000, "", json("{\"n\":2}"), TENANT));
    start("{\"id\":\"a\"}");
    complete();

    // when
    Group group = replayed(model);

    // then
    assertEquals(Outcome.SAME, group.difference().outcome(), group.difference()::description);
  }

  @Test
  void shouldBufferAMessageThatAWaitingCalledInstanceHasMissed() {
    // given a message that another instance of the called process has already taken
    String call = element("callActivity", "pay", "<zeebe:calledElement processId='child'/>");
    String aside =
        "<boundaryEvent id='aside' attachedToRef='pay'><signalEventDefinition signalRef='s'/></boundaryEvent>"
            + "<parallelGateway id='fork'/><receiveTask id='wait' messageRef='m'/>"
            + script("first", "1")
            + script("second", "1")
            + script("copy", "n")
            + flow("aside", "fork")
            + flow("fork", "wait")
            + flow("fork", "first")
            + flow("first", "second")
            + flow("second", "copy");
    Resource model = order(call, aside);
    production.deploy(model, model("child", "<receiveTask id='receive' messageRef='m'/>"));
    later(new PublishMessage("paid", "a", 60_000, "", json("{\"n\":2}"), TENANT));
    later(createCommand("child", "{\"id\":\"a\"}"));
    start("{\"id\":\"a\",\"n\":1}");

    // when
    later(new BroadcastSignal("go", json("{}"), TENANT));

    // then
    assertEquals(Outcome.SAME, replayed(model).difference().outcome());
  }

  @Test
  void shouldReplayACallByExpressionThatNeverStartedItsProcess() {
    // given a boundary event that lacks its correlation key
    String call = element("callActivity", "pay", "<zeebe:calledElement processId='=name'/>");
    Resource model = order(call, boundary("<messageEventDefinition messageRef='m'/>"));
    Resource child = model("child", task("pack"));
    production.deploy(model, child);
    later(new CancelProcessInstance(start("{\"name\":\"child\"}")));

    // when
    Group group = production.replay("order", List.of(), model, child).getFirst();

    // then
    assertEquals(Outcome.SAME, group.difference().outcome());
  }

  @Test
  void shouldReportAProcessWithAMistypedIdInTheFileOfItsCaller() {
    // given
    String call = element("callActivity", "call", "<zeebe:calledElement processId='child'/>");
    production.deploy(order(call), model("child", script("fee", "1")));
    start("{}");
    String mistyped = "<process id='chlid' isExecutable='true'><startEvent id='on'/></process>";
    String pool =
        "<process id='pool' isExecutable='true'><startEvent id='in'><signalEventDefinition signalRef='s'/></startEvent></process>";
    String both =
        new String(order(call).content(), UTF_8)
            .replace("</definitions>", mistyped + pool + "</definitions>");

    // when
    Group group = replayed(Production.file("order.bpmn", both));

    // then
    assertEquals(Obstacle.UNUSED_FILE, group.difference().obstacle());
    assertTrue(group.difference().description().startsWith("Not tested: 'chlid' in order.bpmn."));
  }

  @Test
  void shouldReportAnUnusedModelBesideAnUndeployedOneThatIsUsed() {
    // given
    String called = "<zeebe:calledDecision decisionId='=name' resultVariable='fee'/>";
    Resource model = order(element("businessRuleTask", "fee", called));
    Resource rate = OrderModels.decision("1");
    production.deploy(model, rate);
    start("{\"name\":\"rate\"}");
    production.hidesDecisionDefinitions = true;

    // when
    List<Group> groups =
        production.replay("order", List.of(), model, rate, model("stray", script("fee", "1")));

    // then
    assertEquals(Obstacle.UNUSED_FILE, groups.getFirst().difference().obstacle(), groups::toString);
    assertTrue(groups.getFirst().difference().description().startsWith("Not tested: 'stray' in"));
  }

  @Test
  void shouldReportAModelThatIsDeployedOnlyInAnotherTenant() {
    // given
    Resource model = order(script("fee", "1"));
    Resource foreign = model("foreign", script("fee", "1"));
    production.deploy(model);
    production.process(new DeployResources(List.of(foreign), "blue"));
    start("{}");
    production.tenantId = "<default>";

    // when
    Group group = production.replay("order", List.of(), model, foreign).getFirst();

    // then
    assertEquals(Obstacle.UNUSED_FILE, group.difference().obstacle());
  }

  @Test
  void shouldNameAModifiedInstance() {
    // given
    Resource model = order(task("pay"), script("fee", "1"));
    production.deploy(model);
    long key = start("{}");
    later(
        new ModificationCommand.ModifyProcessInstance(
            key, List.of(new ModificationCommand.Activation("fee", 0, List.of())), List.of()));
    complete();

    // then
    assertEquals(Obstacle.MODIFIED, replayed(model).difference().obstacle());
  }

  @Test
  void shouldReplayAnInstanceWithoutCausesThatNeverWaited() {
    production.recordsCauses = false;
    production.deploy(order(script("fee", "n * 2")));
    start("{\"n\":2}");

    assertEquals("fee: 6 instead of 4", detailOf(order(script("fee", "n * 3"))));
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void shouldInferTheInputsOfAnInstanceFromBeforeRelease05(boolean endsAfterUpgrade) {
    // given
    production.recordsCauses = false;
    Resource model =
        order(
            OrderModels.mapped("response.net"),
            pause("PT0.005S"),
            "<receiveTask id='paid' messageRef='m'/>",
            element("userTask", "approve", "<zeebe:userTask/>"),
            script("total", "price + tip + n"));
    production.deploy(model);
    start("{\"id\":\"a\",\"n\":1}");
    later(new CompleteJob(job(), json("{\"response\":{\"net\":100,\"gross\":119}}")));
    later(new TimerCommand.TriggerDue());
    production.recordsCauses = endsAfterUpgrade;
    later(new PublishMessage("paid", "a", 0, "", json("{\"tip\":10}"), TENANT));
    long taskKey = production.engine.userTasks().getFirst().key();
    later(new CompleteUserTask(taskKey, json("{\"n\":2}"), ""));

    // then
    assertEquals(Outcome.SAME, replayed(model).difference().outcome());
    assertEquals(
        "price: 119 instead of 100; total at 'total': 131 instead of 112",
        detailOf(replaced(model, "response.net", "response.gross")));
  }

  @Test
  void shouldInferATimeoutAThrownErrorAndACancellation() {
    // given
    production.recordsCauses = false;
    String error =
        "<boundaryEvent id='failed' attachedToRef='pay'><errorEventDefinition/></boundaryEvent>";
    Resource model = order(task("pay"), OrderModels.timeout("PT0.005S"), error);
    production.deploy(model);
    start("{}");
    later(new TimerCommand.TriggerDue());
    start("{}");
    production.process(new JobCommand.ThrowError(job(), "declined", "", json("{}")));
    production.process(new CancelProcessInstance(start("{}")));

    // when
    Group group = replayed(model);

    // then
    assertEquals(List.of(Outcome.SAME, 3), List.of(group.difference().outcome(), group.count()));
  }

  @Test
  void shouldNotGuessWhichOfTwoParallelWorkersCreatedAVariable() {
    // given
    production.recordsCauses = false;
    String branches =
        "<parallelGateway id='fork'/><parallelGateway id='join'/>"
            + task("a")
            + task("b")
            + flow("fork", "a")
            + flow("fork", "b")
            + flow("a", "join")
            + flow("b", "join");
    production.deploy(order(branches));
    start("{}");
    complete();
    later(new CompleteJob(job(), json("{\"n\":1}")));

    // when
    Group group = replayed(order(branches));

    // then
    assertEquals(Obstacle.INCOMPLETE_HISTORY, group.difference().obstacle());
    assertTrue(group.difference().description().contains("before release 0.5"));
  }

  @Test
  void shouldReplayAnInstanceThatUsedTwoVersionsOfAProcessAndADecision() {
    // given
    String call = element("callActivity", "#", "<zeebe:calledElement processId='child'/>");
    String rate =
        element(
            "businessRuleTask",
            "#",
            "<zeebe:calledDecision decisionId='rate' resultVariable='#'/>");
    Resource model =
        order(
            rate.replace("#", "old"),
            call.replace("#", "first"),
            call.replace("#", "second"),
            rate.replace("#", "new"),
            script("sum", "old + new + fee"));
    production.deploy(
        model, model("child", task("pay"), script("fee", "10")), OrderModels.decision("1"));
    start("{}");
    production.deploy(model("child", task("pay"), script("fee", "20")), OrderModels.decision("2"));
    complete();
    complete();

    // then
    assertEquals(Outcome.SAME, replayed(model).difference().outcome());
    assertEquals("sum: 20 instead of 24", detailOf(replaced(model, "old + new + ", "")));
  }

  /// The original has no timer, so the cause of the message lacks the time of its publication.
  @ParameterizedTest
  @CsvSource({"-10,DIFFERENT_PATH", "10,SAME"})
  void shouldOrderANewOverdueTimerAndABufferedMessageByTheirTimes(long dueInMs, Outcome outcome) {
    // given
    String wait = "<receiveTask id='pay' messageRef='m'/>";
    production.deploy(order(wait));
    later(new PublishMessage("paid", "a", 60_000, "", json("{}"), TENANT));
    Instant due = Instant.ofEpochMilli(production.engine.nowMs() + dueInMs);
    production.engine.skipTo(production.engine.nowMs() + 100);
    start("{\"id\":\"a\",\"due\":\"%s\"}".formatted(due));
    Resource changed =
        order(
            wait
                + boundary(
                    "<timerEventDefinition><timeDate>=due</timeDate></timerEventDefinition>"));

    // then
    assertEquals(outcome, replayed(changed).difference().outcome());
    production.hidesMessages = true;
    assertEquals(Obstacle.INCOMPLETE_HISTORY, replayed(changed).difference().obstacle());
  }

  @Test
  void shouldNotReplayAMigratedInstance() {
    // given
    production.deploy(order(task("pay")));
    long key = start("{}");
    Resource second = order(task("pay"), script("fee", "1"));
    production.deploy(second);
    long target = production.engine.state().processes().latest("order", TENANT).key();
    later(new MigrateProcessInstance(key, target, List.of(new Mapping("pay", "pay"))));
    complete();

    // then
    assertEquals(Obstacle.MIGRATED, replayed(second).difference().obstacle());
  }

  @Test
  void shouldNotReplayAnImportedInstance() {
    // given
    Resource model = order(task("pay"));
    var source = new Sandbox(production.reader, production.engine.nowMs(), 1);
    source.deploy(List.of(model));
    long key = ((Answer.InstanceCreated) source.start("order", json("{}"))).processInstanceKey();
    JsonObject exported = InstanceExport.of(source.state(), key, "old", 1 << 20).instance();
    production.deploy(model);
    later(new ImportInstance(exported, ImportOptions.USUAL));
    complete();

    // then
    assertEquals(Obstacle.IMPORTED, replayed(model).difference().obstacle());
  }

  @Test
  void shouldNotReplayAnInstanceWhoseCalledInstanceIsMissing() {
    // given
    String call = element("callActivity", "call", "<zeebe:calledElement processId='child'/>");
    production.deploy(order(call), model("child", task("pay")));
    start("{}");
    production.hideCalledInstances();
    complete();

    // then
    assertEquals(Obstacle.INCOMPLETE_HISTORY, replayed(order(call)).difference().obstacle());
  }

  private Group replayed(Resource file) {
    List<Group> groups = production.replay("order", List.of(), file);
    assertEquals(1, groups.size(), groups::toString);
    return groups.getFirst();
  }

  private String detailOf(Resource file) {
    return replayed(file).examples().getFirst().detail();
  }

  private long job() {
    return production.engine.jobs().getFirst().key();
  }

  private long start(String variables) {
    return ((Answer.InstanceCreated) later(createCommand("order", variables))).processInstanceKey();
  }

  private void complete() {
    later(new CompleteJob(job(), json("{}")));
  }

  private Answer later(Command command) {
    production.engine.skipTo(production.engine.nowMs() + 5);
    Answer answer = production.process(command);
    assertFalse(answer instanceof Rejection, () -> "" + answer);
    return answer;
  }
}
