package io.skep.analysis.replay;

import static io.skep.analysis.replay.OrderModels.boundary;
import static io.skep.analysis.replay.OrderModels.decision;
import static io.skep.analysis.replay.OrderModels.element;
import static io.skep.analysis.replay.OrderModels.mapped;
import static io.skep.analysis.replay.OrderModels.model;
import static io.skep.analysis.replay.OrderModels.order;
import static io.skep.analysis.replay.OrderModels.pause;
import static io.skep.analysis.replay.OrderModels.replaced;
import static io.skep.analysis.replay.OrderModels.script;
import static io.skep.analysis.replay.OrderModels.task;
import static io.skep.analysis.replay.OrderModels.timeout;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceReplays.Group;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a replay reports for typical changes.
@Tag("slow")
@Tag("analysis")
class ChangedModelsTest {
  private static final String SAME =
      "SAME 1: Same path, variables, jobs, tasks, events and timers.";
  private static final String PAID =
      "<intermediateCatchEvent id='paid'><messageEventDefinition messageRef='m'/></intermediateCatchEvent>";
  private static final String APPROVE = element("userTask", "approve", "<zeebe:userTask/>");
  private static final String RATE =
      element(
          "businessRuleTask",
          "rate",
          "<zeebe:calledDecision decisionId='rate' resultVariable='rate'/>");

  private Production production;

  @BeforeEach
  void start(@TempDir Path directory) {
    production = new Production(directory);
  }

  @AfterEach
  void stop() {
    production.close();
  }

  @Test
  void shouldReadEachInputWithItsVariables() {
    // given
    String signal =
        "<intermediateCatchEvent id='go'><signalEventDefinition signalRef='s'/></intermediateCatchEvent>";
    production.deploy(order(task("pay"), PAID, APPROVE, signal, script("total", "a + 1")));
    long key = start("{'id':'x'}");
    later(new SetVariables(key, variables("{'note':1}"), false));
    complete("{'a':1,'id':'y'}");
    later(new PublishMessage("paid", "y", 0, "", variables("{'b':2}"), TENANT));
    later(new CompleteUserTask(userTask(), variables("{'b':2,'c':3}"), ""));
    later(new BroadcastSignal("go", variables("{'a':5}"), TENANT));

    // then
    assertEquals(
        List.of(
            "START {'id':'x'}",
            "VARIABLES {'note':1}",
            "JOB_COMPLETION {'a':1,'id':'y'}",
            "MESSAGE {'b':2}",
            "TASK_COMPLETION {'b':2,'c':3}",
            "SIGNAL {'a':5}"),
        production.inputsOf(key));
  }

  @Test
  void shouldKeepTheResultOfAJobApartFromItsOutputMapping() {
    // given
    production.deploy(order(mapped("response.net")));
    start("{}");
    complete("{'response':{'net':100,'gross':119}}");

    // when
    Group group = replayed(order(mapped("response.gross"))).getFirst();

    // then
    assertEquals("The variable 'price' differs after 'pay'.", group.difference().description());
    assertEquals("price: 119 instead of 100", group.examples().getFirst().detail());
  }

  @Test
  void shouldUseAChangedDecisionAndTheDeployedProcess() {
    // given
    production.deploy(order(RATE), decision("if amount > 10 then 5 else 1"));
    for (int amount : List.of(5, 15, 16, 50)) start("{'amount':" + amount + "}");

    // then
    assertReplay(
        decision("if amount > 20 then 5 else 1"),
        "DIFFERENT_RESULT 2: The variable 'rate' differs after 'rate'.",
        "SAME 2: Same path, variables, jobs, tasks, events and timers.");
  }

  @Test
  void shouldSayThatInstancesDoNotReachAChange() {
    // given
    production.deploy(order(script("total", "1")), decision("1"));
    start("{}");

    // then
    assertReplay(
        decision("2"),
        "SAME 1: Uses no process or decision of the files, so the change was not tested.");
  }

  @Test
  void shouldNotBlameAProcessForALaterVersionOfItsDecision() {
    production.deploy(order(RATE), decision("1"));
    start("{}");
    production.deploy(decision("2"));

    assertReplay(order(RATE), SAME);
  }

  @Test
  void shouldReportANewIncidentButNotARecordedOne() {
    // given
    production.deploy(order(script("checked", "assert(limit, limit != null)")));
    long key = start("{}");
    later(new SetVariables(key, variables("{'limit':1}"), false));
    later(new ResolveIncident(production.engine.incidents().getFirst().key()));

    // then
    assertReplay(order(script("checked", "assert(limit, limit != null)")), SAME);
    assertReplay(
        order(script("checked", "assert(limit, limit > 1)")),
        "NEW_INCIDENT 1: Raises the incident EXTRACT_VALUE_ERROR at 'checked'.");
  }

  @Test
  void shouldCatchAnErrorThatWasAnIncident() {
    // given
    production.deploy(order(task("pay")));
    start("{}");
    later(new ThrowError(job(), "declined", "", json("{}")));
    later(new ResolveIncident(production.engine.incidents().getFirst().key()));
    complete("{}");

    // then
    assertReplay(
        order(task("pay"), boundary("<errorEventDefinition/>")),
        "DIFFERENT_PATH 1: From 'pay', goes to 'aside' instead of 'end'.");
  }

  @Test
  void shouldFireAShorterTimerAndNotGuessWhatALongerOneWouldHaveSeen() {
    // given
    production.deploy(order(task("pay"), timeout("PT2H")));
    start("{}");
    pass(Duration.ofMinutes(90));
    complete("{}");
    start("{}");
    pass(Duration.ofHours(2));
    later(new TriggerDue());

    // then
    assertReplay(
        order(task("pay"), timeout("PT1H")),
        "DIFFERENT_PATH 1: From 'pay', goes to 'aside' instead of 'end'.",
        "DIFFERENT_RESULT 1: The timer 'aside' of 'pay' differs.");
    assertReplay(
        order(task("pay"), timeout("PT3H")),
        "DIFFERENT_RESULT 1: The timer 'aside' of 'pay' differs.",
        "MISSING_INPUT 1: Waits at 'pay' for a job result.");
  }

  @Test
  void shouldLetAWorkerTakeAsLongAsItDid() {
    // given
    production.deploy(order(pause("PT1H"), task("pay"), timeout("PT10M")));
    start("{}");
    pass(Duration.ofHours(1));
    later(new TriggerDue());
    complete("{}");

    // then
    for (String pause : List.of("PT1M", "PT24H"))
      assertDifference(
          order(pause(pause), task("pay"), timeout("PT10M")),
          "The timer of 'pause' differs.",
          "timer: in %s instead of in PT1H".formatted(pause));
  }

  @Test
  void shouldReportNewTasksAndOtherCorrelationKeys() {
    // given
    production.deploy(order(task("pay"), PAID));
    start("{'id':'x'}");
    complete("{}");
    later(new PublishMessage("paid", "x", 0, "", json("{}"), TENANT));

    // then
    assertReplay(
        order(task("pay"), APPROVE, PAID),
        "MISSING_INPUT 1: From 'pay', goes to 'approve' instead of 'paid'. Waits at 'approve' for a user.");
    assertReplay(
        order(mapped("\"other\"", "id"), PAID), "MISSING_INPUT 1: Waits at 'paid' for a message.");
    assertReplay(
        order(PAID, task("pay")),
        "DIFFERENT_PATH 1: From 'start', goes to 'paid' instead of 'pay'.");
  }

  @Test
  void shouldFindADifferenceInACalledProcess() {
    // given
    String call = element("callActivity", "call", "<zeebe:calledElement processId='child'/>");
    production.deploy(order(call), model("child", task("pay"), script("fee", "1")));
    start("{}");
    complete("{'paid':true}");

    // then
    assertReplay(
        model("child", task("pay")),
        "DIFFERENT_PATH 1: From 'pay' in 'child', goes to 'end' instead of 'fee'.");
    assertEquals(
        Outcome.SAME,
        production
            .replay("child", List.of(), model("child", task("pay"), script("fee", "1")))
            .getFirst()
            .difference()
            .outcome());
  }

  @Test
  void shouldNotReportRandomValuesAndKeysAsDifferences() {
    // given
    production.process(new CreateClusterVariable("limit", new byte[] {'7'}, "", false, json("{}")));
    Resource model =
        order(
            script("id", "uuid()"),
            script("own", "camunda.processInstance.key"),
            script("limit", "assert(camunda.vars.env.limit, camunda.vars.env.limit = 7)"),
            PAID);
    production.deploy(model);
    start("{}");
    String key = production.engine.messageSubscriptions().getFirst().start().correlationKey();
    later(new PublishMessage("paid", key, 0, "", json("{}"), TENANT));

    // then
    assertReplay(model, SAME);
  }

  @Test
  void shouldFollowCamunda7sRulesForVariables() {
    // given
    String rules =
        "<extensionElements><zeebe:properties><zeebe:property name='skep.variableRules' value='camunda7'/></zeebe:properties></extensionElements>";
    production.deploy(order(rules, mapped("net + tax")));
    long key = start("{}");
    complete("{'net':100,'local:tax':19}");

    // then
    assertEquals("JOB_COMPLETION {'net':100,'local:tax':19}", production.inputsOf(key).getLast());
  }

  @Test
  void shouldStopAChangedModelThatNeverEnds() {
    // given
    production.deploy(order(script("n", "1")));
    start("{}");
    String forever =
        "<subProcess id='events' triggeredByEvent='true'><startEvent id='tick' isInterrupting='false'><timerEventDefinition><timeCycle>R/PT1S</timeCycle></timerEventDefinition></startEvent></subProcess>";

    // then
    assertReplay(
        order(forever, pause("P3650D")),
        "NOT_REPLAYABLE 1: The instance exceeds the limit of 300,000 events in a run.");
  }

  @Test
  void shouldShowBothValuesOfWhatWorkersAndUsersGet() {
    // given
    String pay =
        element(
            "serviceTask",
            "pay",
            "<zeebe:taskDefinition type='pay'/><zeebe:ioMapping><zeebe:input source='=price' target='amount'/></zeebe:ioMapping><zeebe:taskHeaders><zeebe:header key='unit' value='EUR'/></zeebe:taskHeaders>");
    String approve =
        element(
            "userTask",
            "approve",
            "<zeebe:userTask/><zeebe:assignmentDefinition candidateGroups='board'/><zeebe:formDefinition externalReference='long'/>");
    production.deploy(order(pay, approve));
    start("{'price':10}");
    complete("{}");
    later(new CompleteUserTask(userTask(), json("{}"), ""));

    // then
    assertDifference(
        order(pay.replace("=price", "=prize"), approve),
        "The worker of 'pay' gets another value of 'amount'.",
        "amount: null instead of 10");
    assertDifference(
        order(pay.replace("type='pay'", "type='pya'"), approve),
        "The job type of 'pay' differs.",
        "job type: \"pya\" instead of \"pay\"");
    assertDifference(
        order(pay.replace("EUR", "USD"), approve),
        "The header 'unit' of 'pay' differs.",
        "header 'unit': \"USD\" instead of \"EUR\"");
    assertDifference(
        order(pay, approve.replace("board", "team").replace("long", "short")),
        "The list of candidate groups of 'approve' differs.",
        "list of candidate groups: [\"team\"] instead of [\"board\"]; form: \"short\" instead of \"long\"");
  }

  @Test
  void shouldCompareWhatACalledProcessDoesNotReturn() {
    // given
    String call =
        element(
            "callActivity",
            "call",
            "<zeebe:calledElement processId='child' propagateAllChildVariables='false'/>");
    String signal =
        "<intermediateThrowEvent id='tell'><signalEventDefinition signalRef='s'/></intermediateThrowEvent>";
    Resource child = model("child", script("fee", "1"), task("pay"), signal);
    production.deploy(order(call), child);
    start("{}");
    complete("{}");

    // then
    assertDifference(
        replaced(child, "'=1'", "'=10'"),
        "The variable 'fee' differs after 'fee' in 'child'.",
        "fee: 10 instead of 1");
    assertDifference(
        replaced(child, "name='go'", "name='og'"),
        "The thrown signal of 'tell' in 'child' differs.",
        "thrown signal: \"og\" instead of \"go\"");
  }

  @Test
  void shouldGiveEachItemItsOwnResult() {
    // given
    String ask =
        "<serviceTask id='ask'><extensionElements><zeebe:taskDefinition type='ask'/></extensionElements><multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics inputCollection='=names' inputElement='name' outputCollection='offers' outputElement='=name + string(price)'/></extensionElements></multiInstanceLoopCharacteristics></serviceTask>";
    production.deploy(order(ask));
    start("{'names':['a','b']}");
    complete("{'price':1}");
    complete("{'price':2}");

    // when
    Group reversed = replayed(order(ask.replace("=names", "=reverse(names)"))).getFirst();

    // then
    assertTrue(
        reversed
            .examples()
            .getFirst()
            .detail()
            .startsWith("offers: [\"b2\",\"a1\"] instead of [\"a1\",\"b2\"];"),
        reversed::toString);
    assertReplay(
        order(ask.replace("=names", "=[names[1], 7]")),
        "MISSING_INPUT 1: Waits at 'ask' for a job result.");
  }

  @Test
  void shouldContinueBehindNewElementsWithWorkersAndMocks() {
    // given
    String call = element("callActivity", "call", "<zeebe:calledElement processId='audit'/>");
    production.deploy(order(task("pay"), script("fee", "amount / 10")));
    start("{}");
    complete("{'amount':50}");
    production.workers = "{'*':{'variables':{'logged':true}}}";

    // then
    assertReplay(
        order(task("log"), task("pay"), script("fee", "amount / 10")),
        "DIFFERENT_PATH 1: From 'start', goes to 'log' instead of 'pay'. Nothing else differs.");
    production.mocks = "{'processes':{'audit':'complete'},'decisions':{'rate':{'result':2}}}";
    assertDifference(
        order(call, RATE, task("pay"), script("fee", "amount * rate")),
        "From 'start', goes to 'call' instead of 'pay'. The variable 'fee' differs after 'fee'.",
        "fee: 100 instead of 5");
  }

  @Test
  void shouldRefuseAWorkerThatMatchesNothingOrIsMalformed() {
    // given
    production.deploy(order(task("pay")));
    start("{}");
    complete("{}");

    // then
    Map.of(
            "{'chrage':'complete'}",
            "Did you mean 'charge'?",
            "{'charge':{'varaibles':{}}}",
            "not 'varaibles'",
            "{'charge':7}",
            "Expected an object")
        .forEach(
            (workers, message) -> {
              production.workers = workers;
              var failure =
                  assertThrows(
                      CompletionException.class,
                      () -> replayed(order(task("charge"), task("pay"))));
              assertTrue(failure.getMessage().contains(message), failure.getMessage());
            });
  }

  @Test
  void shouldUseTheRecordedClusterVariablesRandomNumbersAndKeys() {
    // given
    production.process(new CreateClusterVariable("limit", new byte[] {'7'}, ""));
    Resource model =
        order(
            task("pay"),
            script(
                "all",
                "[camunda.vars.env.limit, camunda.vars.env.later, random number(), camunda.processInstance.key]"));
    production.deploy(model);
    start("{}");
    complete("{}");
    production.process(
        new ClusterVariableCommand.UpdateClusterVariable("limit", new byte[] {'8'}, ""));
    production.process(new CreateClusterVariable("later", new byte[] {'1'}, ""));

    // then
    assertReplay(model, SAME);
  }

  /// `-Dinstances=10000` measures the speed.
  @Test
  void shouldReadTheHistoryInBatches() {
    // given
    int count = Integer.getInteger("instances", 250);
    Resource model =
        order(task("pay"), RATE, PAID, APPROVE, task("ship"), script("fee", "rate * 2"));
    production.deploy(model, decision("if amount > 10 then 5 else 1"));
    for (int i = 0; i < count; i++) {
      start("{'id':'%d','customer':{'name':'Ada','items':[1,2,3]}}".formatted(i));
      complete("{'amount':%d}".formatted(i % 50));
      later(new PublishMessage("paid", "" + i, 0, "", variables("{'paid':true}"), TENANT));
      later(new CompleteUserTask(userTask(), variables("{'approved':true}"), ""));
      complete("{'shipped':true,'paid':'fully'}");
    }
    long startNanos = System.nanoTime();
    Duration cpuBefore = cpuTime();

    // when
    List<Group> groups = replayed(model, decision("if amount > 20 then 5 else 1"));

    // then
    System.out.printf(
        "Replayed %d instances in %d ms (%d ms of processor time) with %d searches%n",
        count,
        (System.nanoTime() - startNanos) / 1_000_000,
        cpuTime().minus(cpuBefore).toMillis(),
        production.searches.get());
    assertEquals(count, groups.stream().mapToInt(Group::count).sum());
    assertEquals(
        count / 5,
        groups.stream()
            .filter(group -> group.difference().outcome() != Outcome.SAME)
            .mapToInt(Group::count)
            .sum());
    assertTrue(production.searches.get() < count, "searches: " + production.searches);
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private List<Group> replayed(Resource... files) {
    return production.replay("order", List.of(), files);
  }

  /// A slow machine may divide a group among pages, so they are added up.
  private void assertReplay(Resource file, String... expected) {
    var counts = new TreeMap<String, Integer>();
    for (Group group : replayed(file))
      counts.merge(
          group.difference().outcome() + " %d: " + group.difference().description(),
          group.count(),
          Integer::sum);
    assertEquals(
        List.of(expected),
        counts.entrySet().stream()
            .map(each -> each.getKey().replace("%d", each.getValue().toString()))
            .toList());
  }

  private void assertDifference(Resource file, String description, String detail) {
    Group group = replayed(file).getFirst();
    assertEquals(description, group.difference().description());
    assertEquals(detail, group.examples().getFirst().detail());
  }

  private static JsonObject variables(String text) {
    return json(text.replace('\'', '"'));
  }

  private long start(String variables) {
    Answer answer = later(createCommand("order", variables.replace('\'', '"')));
    return ((Answer.InstanceCreated) answer).processInstanceKey();
  }

  private long job() {
    return production.engine.jobs().getFirst().key();
  }

  private long userTask() {
    return production.engine.userTasks().getFirst().key();
  }

  private void complete(String variables) {
    later(new CompleteJob(job(), variables(variables)));
  }

  private Answer later(Command command) {
    pass(Duration.ofMillis(5));
    return production.process(command);
  }

  private void pass(Duration time) {
    production.engine.skipTo(production.engine.nowMs() + time.toMillis());
  }
}
