package io.skep.analysis.replay;

import static io.skep.analysis.replay.OrderModels.boundary;
import static io.skep.analysis.replay.OrderModels.decision;
import static io.skep.analysis.replay.OrderModels.element;
import static io.skep.analysis.replay.OrderModels.flow;
import static io.skep.analysis.replay.OrderModels.model;
import static io.skep.analysis.replay.OrderModels.order;
import static io.skep.analysis.replay.OrderModels.replaced;
import static io.skep.analysis.replay.OrderModels.script;
import static io.skep.analysis.replay.OrderModels.task;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.port.in.query.InstanceReplays.Outcome;
import io.skep.port.in.query.InstanceReplays.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The differences that a replay lists, and what it says about the changes that it did not test.
@Tag("slow")
@Tag("analysis")
class ReplayReportsTest {
  private static final String RATE =
      element(
          "businessRuleTask",
          "rate",
          "<zeebe:calledDecision decisionId='rate' resultVariable='rate'/>");
  private static final String FORM =
      """
      {"id":"bank","components":[{"type":"group","path":"to","components":[\
      {"type":"textfield","key":"iban","label":"IBAN","validate":{"required":true}}]}]}""";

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
  void shouldCountEachDifferenceOfAnInstance() {
    // given
    Resource model = order(script("label", "1"), script("fee", "if express then price else 0"));
    production.deploy(model);
    for (int i = 0; i < 8; i++) run("{'price':9,'express':%s}".formatted(i < 2));

    // then
    assertDifferences(
        List.of(
            "order/fee/variable/fee 2: fee: null instead of 9",
            "order/label/variable/label 8: label: 2 instead of 1"),
        replaced(replaced(model, "'=1'", "'=2'"), "price", "pirce"));
  }

  @Test
  void shouldListWhatDiffersBehindAnotherPathAndBeforeAStop() {
    // given
    production.deploy(order(script("n", "1"), task("pay"), task("ship")));
    run("{}");
    String pay = task("pay").replace("'work'", "'wrok'");

    // then
    assertDifferences(
        List.of(
            "order/check/waits 1: null",
            "order/pay/job-type 1: job type: \"wrok\" instead of \"work\"",
            "order/ship/to/check/instead-of/end 1: null",
            "order/start/to/log/instead-of/n 1: null"),
        order(script("log", "0"), script("n", "1"), pay, task("ship"), task("check")));
  }

  @Test
  void shouldReportANewElementThatOverwritesAVariable() {
    production.deploy(order(task("pay")));
    run("{'amount':5}");

    assertDifferences(
        List.of(
            "order/amount/variable/amount 1: amount: 0 instead of no value",
            "order/start/to/amount/instead-of/pay 1: null"),
        order(script("amount", "0"), task("pay")));
  }

  @Test
  void shouldCompareTheFieldsOfALinkedForm() {
    // given
    Resource model =
        order(
            element("userTask", "enter", "<zeebe:userTask/><zeebe:formDefinition formId='bank'/>"));
    Resource form = Production.file("bank.form", FORM);
    production.deploy(model, form);
    run("{}");
    Resource renamed = replaced(form, "\"iban\"", "\"account\"");

    // then
    var expected =
        List.of(
            "order/enter/form-field/to.account 1: added",
            "order/enter/form-field/to.iban 1: removed");
    assertDifferences(expected, model, renamed);
    assertDifferences(expected, renamed);
    assertChanges(List.of("CHANGED FORM bank/bank 1"), renamed);
    assertDifferences(
        List.of("order/enter/form-field/to.iban 1: type: \"number\" instead of \"textfield\""),
        replaced(form, "textfield", "number"));
    assertDifferences(List.of(), model, replaced(form, "IBAN", "Account"));
  }

  @Test
  void shouldCompareTheFieldsOfAnEmbeddedFormAndOfAStartForm() {
    // given
    Resource form = Production.file("bank.form", FORM);
    Resource model =
        replaced(
            order(
                "<extensionElements><zeebe:userTaskForm id='f'>%s</zeebe:userTaskForm></extensionElements>"
                    .formatted(FORM),
                element(
                    "userTask", "enter", "<zeebe:formDefinition formKey='camunda-forms:bpmn:f'/>")),
            "<startEvent id='start'/>",
            element("startEvent", "start", "<zeebe:formDefinition formId='bank'/>"));
    production.deploy(model, form);
    run("{}");
    String detail =
        "form-field/to.iban 1: validate: {\"required\":false} instead of {\"required\":true}";

    // then
    Resource optional = replaced(model, "\"required\":true", "\"required\":false");
    assertDifferences(List.of("order/enter/" + detail), optional);
    assertChanges(List.of("CHANGED ELEMENT order/enter 1"), optional);
    assertDifferences(List.of("order/start/" + detail), replaced(form, "true", "false"));
  }

  @Test
  void shouldCompareTheMappingAndPathOfAWebhook() {
    // given
    String webhook =
        """
        <zeebe:properties><zeebe:property name='inbound.type' value='io.camunda:webhook:1'/>
          <zeebe:property name='inbound.context' value='orders'/>
          <zeebe:property name='inbound.hmacSecret' value='first'/>
          <zeebe:property name='resultExpression' value='={n: request.body.amount}'/></zeebe:properties>""";
    Resource model =
        replaced(order(), "<startEvent id='start'/>", element("startEvent", "start", webhook));
    production.deploy(model);
    run("{'n':12}");

    // then
    assertDifferences(
        List.of(
            "order/start/webhook-property/resultExpression 1: \"={n: request.body.amuont}\" instead of \"={n: request.body.amount}\""),
        replaced(model, "amount", "amuont"));
    assertDifferences(
        List.of("order/start/webhook-path 1: \"sales\" instead of \"orders\""),
        replaced(model, "'orders'", "'sales'"));
    assertDifferences(
        List.of("order/start/webhook-property/inbound.hmacSecret 1: another value"),
        replaced(model, "first", "second"));
  }

  @Test
  void shouldCountTheInstancesThatReachedEachChangedElement() {
    // given
    String refund = task("refund").replace("'work'", "'refund'") + flow("aside", "refund");
    Resource model =
        order(
            task("pay"),
            boundary("<signalEventDefinition signalRef='s'/>") + refund,
            script("n", "1"));
    production.deploy(model);
    run("{}");
    run("{}");
    Resource changed =
        replaced(replaced(model, "type='refund'", "type='refnud'"), "'=1'", "'=0+1'");

    // then
    assertDifferences(List.of(), changed);
    assertChanges(List.of("CHANGED ELEMENT order/n 2", "CHANGED ELEMENT order/refund 0"), changed);
    assertChanges(List.of("CHANGED ELEMENT order/aside 0"), replaced(model, "'go'", "'og'"));
    assertChanges(
        List.of("REMOVED ELEMENT order/refund 0", "REMOVED FLOW order/aside-refund 0"),
        replaced(model, refund, ""));
  }

  @Test
  void shouldIgnoreLabelsDocumentationAndTheIdsOfFlows() {
    Resource model = order(script("n", "1"));
    production.deploy(model);
    run("{}");

    Resource labeled =
        replaced(model, "id='n'>", "name='One' id='n'><documentation>1</documentation>");

    assertChanges(List.of(), replaced(labeled, "id='n-end'", "id='last'"));
  }

  @Test
  void shouldCountTheInstancesThatMatchedEachChangedRule() {
    // given
    String rule =
        "<rule id='%s'><inputEntry><text>%s</text></inputEntry><outputEntry><text>%d</text></outputEntry></rule>";
    String low = rule.formatted("low", "&lt; 10", 1);
    String high = rule.formatted("high", "&gt;= 10", 2);
    Resource table =
        replaced(
            decision("0"),
            "<literalExpression><text>0</text></literalExpression>",
            "<decisionTable hitPolicy='FIRST'><input><inputExpression><text>n</text></inputExpression></input><output name='rate'/>%s</decisionTable>"
                .formatted(low + high));
    production.deploy(order(RATE), table);
    run("{'n':5}");

    // then
    assertChanges(List.of("CHANGED RULE rate/high 0"), replaced(table, ">2<", ">20<"));
    assertChanges(List.of("CHANGED RULE rate/low 1"), replaced(table, "&lt; 10", "&lt; 3"));
    assertChanges(List.of("CHANGED RULE rate/low 1"), replaced(table, low + high, high + low));
    assertChanges(
        List.of("ADDED RULE rate/new 0"),
        replaced(table, low, rule.formatted("new", "0", 0) + low));
    assertChanges(List.of("CHANGED DECISION rate/rate 1"), replaced(table, "FIRST", "UNIQUE"));
  }

  @Test
  void shouldCompareInstancesOfOlderVersionsWithTheDefaultVersions() {
    // given
    production.deploy(order(script("fee", "1"), RATE), decision("1"));
    run("{}");
    Resource model = order(script("fee", "2"), RATE, script("sum", "fee + rate"));
    production.deploy(model, decision("2"));

    // then
    assertEquals(
        Outcome.SAME, replay(model, decision("2")).groups().getFirst().difference().outcome());
    assertDifferences(
        List.of(
            "order/rate/variable/rate 1: rate: 3 instead of 2",
            "order/sum/variable/sum 1: sum: 5 instead of 4"),
        decision("3"));
  }

  @Test
  void shouldCompareAnOlderInstanceBehindATaskThatIsAlreadyLive() {
    // given
    Resource first = order(script("fee", "1"), script("tax", "1"));
    production.deploy(first);
    run("{}");
    Resource model = order(script("fee", "1"), task("check"), script("tax", "1"));
    production.deploy(model);

    // then
    var unchanged = replay(model).groups().getFirst().difference();
    assertEquals(Outcome.SAME, unchanged.outcome());
    assertNull(unchanged.obstacle());
    Resource changed = replaced(model, "'=1'", "'=2'");
    assertDifferences(
        List.of(
            "order/fee/variable/fee 1: fee: 2 instead of 1",
            "order/tax/variable/tax 1: tax: 2 instead of 1"),
        changed);
    assertChanges(List.of("CHANGED ELEMENT order/fee 1", "CHANGED ELEMENT order/tax 1"), changed);
    assertDifferences(List.of("order/fee/to/tax/instead-of/check 1: null"), first);
    assertDifferences(
        List.of(
            "order/check/job-priority 1: job priority: no value instead of 0",
            "order/check/job-type 1: job type: no value instead of \"work\"",
            "order/check/number-of-retries 1: number of retries: no value instead of 3"),
        order(script("fee", "1"), "<task id='check'/>", script("tax", "1")));
  }

  @Test
  void shouldNotTestAChangeWithACallThatIsBoundToAnotherVersionTag() {
    // given
    String call =
        element(
            "callActivity",
            "call",
            "<zeebe:calledElement processId='child' bindingType='versionTag' versionTag='a'/>");
    String tag = "<extensionElements><zeebe:versionTag value='%s'/></extensionElements>";
    production.deploy(order(call), model("child", tag.formatted("a"), script("fee", "1")));
    production.deploy(model("child", tag.formatted("b"), script("fee", "2")));
    run("{}");
    Resource changed = model("child", tag.formatted("b"), script("fee", "3"));

    // then
    assertDifferences(List.of(), changed);
    assertChanges(List.of("CHANGED ELEMENT child/fee 0"), changed);
  }

  @Test
  void shouldCompareANewInputWithTheValueThatItHides() {
    // given
    production.deploy(order(task("pay")));
    run("{'score':110}");
    String mapping =
        "<zeebe:ioMapping><zeebe:input source='=score' target='score'/></zeebe:ioMapping></ext";
    Resource same = order(task("pay").replace("</ext", mapping));

    // then
    assertEquals(Outcome.SAME, replay(same).groups().getFirst().difference().outcome());
    assertDifferences(
        List.of("order/pay/variable/score 1: score: 111 instead of 110"),
        replaced(same, "=score", "=score + 1"));
    production.deploy(same);
    assertDifferences(List.of(), order(task("pay")));
  }

  @Test
  void shouldReportAnInputThatKeepsAResultFromItsProcess() {
    // given
    production.deploy(order(task("pay")));
    production.engine.start("order", json("{\"score\":1}"));
    production.process(
        new CompleteJob(production.engine.jobs().getFirst().key(), json("{\"score\":2}")));
    String mapping =
        "<zeebe:ioMapping><zeebe:input source='=score' target='score'/></zeebe:ioMapping></ext";

    // when
    Result result = replay(order(task("pay").replace("</ext", mapping)));

    // then
    assertEquals(Outcome.DIFFERENT_RESULT, result.groups().getFirst().difference().outcome());
  }

  @Test
  void shouldAcceptDifferencesByIdAndReportTheRest() {
    // given
    production.deploy(order(script("a", "1"), script("b", "1"), script("c", "1")));
    run("{}");
    production.accepted =
        List.of("order/a/variable/a", "order/b/*", "order/c", "order/?/variable/c");

    // when
    Result result = replay(order(script("a", "2"), script("b", "2"), script("c", "2")));

    // then
    assertEquals(
        List.of(true, true, false),
        result.differences().stream().map(each -> each.isAccepted()).toList());
    assertEquals(List.of("order/c", "order/?/variable/c"), result.unusedAcceptances());
  }

  @Test
  void shouldNameTheDeployedModelThatAMistypedIdResembles() {
    // given
    Resource billing = model("billing", script("n", "1"));
    production.deploy(order(RATE), decision("1"), billing);
    run("{}");
    Resource changed = order(RATE, script("n", "1"));
    Resource similar = model("billings", script("n", "1"));

    // then
    assertUnused("rtae: rate", changed, replaced(decision("2"), "id='rate'", "id='rtae'"));
    assertUnused("billings: billing", changed, similar);
    assertUnused("billings: null", changed, similar, billing);
  }

  /// Starts an instance, and completes its jobs and tasks.
  private void run(String variables) {
    var engine = production.engine;
    engine.start("order", json(variables.replace('\'', '"')));
    while (!engine.elements().isEmpty())
      production.process(
          engine.jobs().isEmpty()
              ? new CompleteUserTask(engine.userTasks().getFirst().key(), json("{}"), "")
              : new CompleteJob(engine.jobs().getFirst().key(), json("{}")));
  }

  /// So few instances are one batch, which is not divided among pages.
  private Result replay(Resource... files) {
    return production.pages("order", 0, List.of(), files).getFirst();
  }

  private void assertDifferences(List<String> expected, Resource... files) {
    Result result = replay(files);
    var found = new TreeMap<String, String>();
    for (var each : result.differences())
      found.put(
          each.id(),
          "%s %d: %s"
              .formatted(
                  each.id(), each.group().count(), each.group().examples().getFirst().detail()));
    assertEquals(expected, List.copyOf(found.values()));
    assertEquals(
        expected.isEmpty(),
        result.groups().stream().allMatch(group -> group.difference().outcome() == Outcome.SAME),
        result::toString);
  }

  private void assertChanges(List<String> expected, Resource... files) {
    assertEquals(
        expected,
        replay(files).changes().stream()
            .map(
                each ->
                    "%s %s %s/%s %d"
                        .formatted(
                            each.type(), each.kind(), each.modelId(), each.id(), each.count()))
            .sorted()
            .toList());
  }

  private void assertUnused(String expected, Resource... files) {
    assertEquals(
        List.of(expected),
        replay(files).unusedModels().stream()
            .map(each -> each.id() + ": " + each.similarId())
            .toList());
  }
}
