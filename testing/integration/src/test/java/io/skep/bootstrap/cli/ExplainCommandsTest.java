package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.IncidentCases.condition;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.definitions;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.engine.process.incident.IncidentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Explanations of expressions and incidents, from the history of a real broker.
@Tag("slow")
@Tag("analysis")
class ExplainCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @ParameterizedTest
  @EnumSource
  void shouldNameTheCauseAndTheValuesOfAnIncident(IncidentType type) {
    IncidentCases.Case example = IncidentCases.of(type);
    if (type == IncidentType.DECISION_EVALUATION_ERROR) skep.deploy(Models.RATE);

    example.raise(skep);

    eventually(() -> assertEquals(type.name(), skep.single("incident list", "errorType")));
    String shown = skep.ok("instance show " + skep.single("incident list", "processInstanceKey"));
    example.expected().forEach(text -> assertContains(text, shown));
  }

  @Test
  void shouldLeadWithTheVariableAndNameElementsInsteadOfIds() {
    skep.deploy(
        definitions(
            "p",
            """
            <startEvent id='Event_1' name='Order&#10;received'/><exclusiveGateway id='g' default='g-Gateway_2'/>
            <exclusiveGateway id='Gateway_2'/><endEvent id='Event_2' name='Approved'/><endEvent id='Event_3' name='Review'/>"""
                + flow("Event_1", "g")
                + flow("g", "Gateway_2")
                + flow("Gateway_2", "Event_2")
                + condition("Flow_1", "Event_3", "=order.amount > limit")));
    String heading = " at gateway after 'Order received': EXTRACT_VALUE_ERROR since ";
    String consequence =
        """
        , so Skep cannot evaluate the condition of the flow to 'Review'.
            Expression: =order.amount > limit
            Other values: %s

        """;
    var causes =
        Map.of(
            "{'limit':100}",
            "order is missing" + consequence.formatted("limit is 100"),
            "{'limit':100,'order':{'amount':null}}",
            "order.amount is null" + consequence.formatted("limit is 100"),
            "{'limit':100,'order':{'amount':'sixty'}}",
            "order.amount is the text \"sixty\", not a number"
                + consequence.formatted("limit is 100"),
            "{'limit':[1],'order':{'amount':60}}",
            "limit is the list [1], not a number" + consequence.formatted("order.amount is 60"));

    causes.forEach(
        (variables, cause) -> {
          String key = skep.start("p -v '" + variables.replace('\'', '"') + "'");
          String shown = skep.ok("instance show " + key);
          assertContains(heading, shown);
          assertContains("\n  Cause: " + cause, shown);
          assertFalse(shown.contains("Expected result"), shown);
          String whole = skep.ok("instance show " + key + " --explain");
          assertContains("Expected result of the expression", whole);
          assertContains("Default: the flow to the gateway before 'Approved'", whole);
          JsonNode answer = skep.json("instance show " + key + " --explain").get("explanation");
          assertEquals("[\"Flow_1\"]", answer.findValue("flowIds").toString());
        });
    String waited = skep.fails("start p --wait PT10M");
    assertContains(" at g: EXTRACT_VALUE_ERROR", waited);
    assertContains("Expected result of the expression", waited);
  }

  @Test
  void shouldNameAMissingSourceOfAFailedJobsInput() {
    skep.deploy(
        process(
            "p",
            job("<zeebe:ioMapping><zeebe:input source='=iban' target='to'/></zeebe:ioMapping>")));
    String key = skep.start("p");
    skep.ok("job fail " + skep.jobOf(key) + " -m Refused");

    String shown = skep.ok("instance show " + key);

    assertContains("\n  Refused\n", shown);
    assertContains("\n    Input to: iban is missing\n", shown);
  }

  @Test
  void shouldStopWaitingAtAnIncident() {
    skep.deploy(IncidentCases.TYPOS);
    String earlier = skep.start("typos -s kind=b");

    String error = skep.fails("start typos -s kind=b --wait=600");

    var keys = new ArrayList<>(skep.list("instance list", "processInstanceKey"));
    keys.remove(earlier);
    String key = keys.getFirst();
    assertContains("Instance " + key + " stopped with incident ", error);
    assertContains("\n  Cause: knid is missing (did you mean kind?)", error);
  }

  @Test
  void shouldExplainTheIncidentOfTheInstanceThatATimeoutNames() {
    skep.deploy(IncidentCases.TYPOS);
    String key = skep.start("typos -s kind=b");
    skep.proxy.refuse(
        "POST /v2/process-instances", 504, "Expected process instance " + key + " to end");

    String error = skep.fails("start typos --wait");

    assertContains("Instance " + key + " stopped with incident ", error);
  }

  @Test
  void shouldNameTheInstanceWhenTheWaitTimesOutWithoutAHistory() {
    skep.deploy(Models.ORDER);
    skep.proxy.refuse("POST */search", 403, "The history is disabled");

    // An overloaded broker may take longer than the timeout to create the instance.
    eventually(
        () ->
            assertContains(
                "See 'skep instance show ################'",
                masked(skep.fails("start order --wait=1"))));
  }

  @Test
  void shouldNameTheInstanceWhenItIsCanceledOrTheWaitIsInterrupted() throws Exception {
    skep.deploy(Models.ORDER);
    var interrupted = new FutureTask<>(() -> skep.fails("start order --wait=600 -b one"));
    var canceled = new FutureTask<>(() -> skep.fails("start order --wait=600 -b two"));
    Thread waiting = Thread.startVirtualThread(interrupted);
    Thread.startVirtualThread(canceled);
    eventually(() -> assertEquals(2, skep.list("instance list", "processInstanceKey").size()));
    String one = skep.single("instance list -b one", "processInstanceKey");
    String two = skep.single("instance list -b two", "processInstanceKey");
    for (String key : List.of(one, two))
      eventually(() -> assertFalse(skep.proxy.sent("POST */" + key + "/incidents/*").isEmpty()));

    waiting.interrupt();
    skep.ok("instance cancel " + two);

    assertContains(
        "does not cancel the instance. See 'skep instance show " + one, interrupted.get());
    assertContains("was canceled. See 'skep instance show " + two, canceled.get());
  }

  @Test
  void shouldExplainMappingsWithTheValuesOfTheirTime() {
    skep.deploy(
        process(
            "p",
            job(
                """
                <zeebe:ioMapping>
                  <zeebe:input source='=n + 1' target='n'/>
                  <zeebe:input source='=date(day)' target='due.on'/>
                  <zeebe:input source='=due.on.year + n' target='sum'/>
                  <zeebe:output source='=total + answer' target='total'/>
                </zeebe:ioMapping>"""),
            Models.task("rest")));
    String key = skep.start("p -v '{\"n\":1,\"total\":10,\"day\":\"2030-01-02\"}'");
    skep.ok("job complete " + skep.jobOf(key) + " -s answer=5");
    skep.ok("instance set " + key + " -s n=100 -s total=200");

    assertContains(
        """
        Element t (################)
          Input n: =n + 1
            Result: 2
            n = 1
          Input due.on: =date(day)
            Result: "2030-01-02"
            day = "2030-01-02"
          Input sum: =due.on.year + n
            Result: 2032
            due.on = "2030-01-02"
            n = 2
          Job type: t
          Retries: 3
          Output total: =total + answer
            Result: 15
            total = 10
            answer = 5
        """,
        masked(skep.ok("instance show " + key + " --explain")));
  }

  @Test
  void shouldExplainMappingsToMembersWithWhatTheyRead() {
    skep.deploy(
        process(
            "p",
            job(
                """
                <zeebe:ioMapping>
                  <zeebe:input source='=user.name' target='user.name'/>
                  <zeebe:input source='=user.mail' target='to'/>
                  <zeebe:input source='=user.email' target='user.mail'/>
                </zeebe:ioMapping>""")));
    String key = skep.start("p -v '{\"user\":{\"name\":1,\"email\":2}}'");

    assertContains(
        """
          Input to: =user.mail
            Result: 2
            user.mail = 2
          Input user.mail: =user.email
            Result: 2
            user.email = 2
        """,
        masked(skep.ok("instance show " + key + " --explain")));
  }

  @Test
  void shouldDistinguishLoopIterationsWithinOneMillisecond() {
    skep.deploy(
        definitions(
            "p",
            "<startEvent id='s'/><exclusiveGateway id='g' default='g-e'/><endEvent id='e'/>"
                + element(
                    "scriptTask", "add", "<zeebe:script expression='=i + 1' resultVariable='i'/>")
                + flow("s", "add")
                + flow("add", "g")
                + flow("g", "e")
                + condition("again", "add", "=i &lt; 3")));

    String key = skep.start("p -s i=0 --wait");

    assertEquals(List.of("1", "true", "2", "true", "3", "false"), results(key));
  }

  @Test
  void shouldExplainEachIterationOfAMultiInstance() {
    skep.deploy(
        process(
            "p",
            """
            <scriptTask id='t'>
              <extensionElements><zeebe:script expression='=x * loopCounter' resultVariable='y'/></extensionElements>
              <multiInstanceLoopCharacteristics isSequential='true'>
                <extensionElements>
                  <zeebe:loopCharacteristics inputCollection='=xs' inputElement='x' outputCollection='ys' outputElement='=y'/>
                </extensionElements>
                <completionCondition>=numberOfCompletedInstances = numberOfInstances - 1</completionCondition>
              </multiInstanceLoopCharacteristics>
            </scriptTask>"""));

    String key = skep.start("p -s xs=[5,6,7] --wait");

    assertEquals(List.of("[5,6,7]", "5", "5", "false", "12", "12", "true"), results(key));
  }

  @Test
  void shouldEvaluateWithClusterVariablesAndSayWhatMayDiffer() {
    skep.deploy(Models.ORDER);
    skep.post("/v2/cluster-variables/global", "{'name':'limit','value':3}");
    String key = skep.start("order -v '{\"items\":[{\"price\":2},{\"price\":4}]}'");

    JsonNode answer =
        skep.post(
            "/v2/process-instances/" + key + "/expression/evaluation",
            "{'expression':'[for i in items[price > camunda.vars.env.limit] return i.price, now() != null, uuid() != null]'}");

    assertEquals("[[4],true,true]", answer.get("result").asText());
    assertEquals(
        List.of("items", "camunda.vars.env.limit"), answer.get("reads").findValuesAsText("name"));
    for (String note : List.of("current time", "Random values", "Cluster variables"))
      assertContains(note, answer.get("notes").toString());
  }

  @Test
  void shouldNameTheCauseAtTheStartEventOfAnEventSubprocess() {
    skep.deploy(
        process(
            "p",
            Models.task("t"),
            "<subProcess id='sub' triggeredByEvent='true'><startEvent id='on'><messageEventDefinition messageRef='m1'/></startEvent></subProcess>"));

    String error = skep.fails("start p -s Id=1 --wait=600 -b a*b --process-version 1");

    assertContains(
        "id is missing (did you mean Id?), so Skep cannot evaluate the correlation key of on.",
        error);
  }

  @Test
  void shouldExplainAConditionWithTheValueThatAParallelBranchHasSet() {
    skep.deploy(
        definitions(
            "p",
            "<startEvent id='s'/><parallelGateway id='g'/><endEvent id='e'/>"
                + Models.task("t")
                + element(
                    "scriptTask", "add", "<zeebe:script expression='=n + 1' resultVariable='n'/>")
                + Models.catchEvent("wait", Models.condition("=n = 2"))
                + flow("s", "g")
                + flow("g", "t")
                + flow("t", "add")
                + flow("g", "wait")
                + flow("wait", "e")));
    String key = skep.start("p -s n=1");

    skep.ok("job complete " + skep.jobOf(key));

    assertEquals(List.of("true", "2"), results(key));
  }

  @Test
  void shouldExplainWithTheVariablesOfAModification() {
    skep.deploy(
        process(
            "p",
            Models.task("t"),
            element(
                "scriptTask", "add", "<zeebe:script expression='=n + 1' resultVariable='m'/>")));
    String key = skep.start("p -s n=1");
    String element = skep.single("job list --instance " + key, "elementInstanceKey");

    skep.post(
        "/v2/process-instances/" + key + "/modification",
        "{'terminateInstructions':[{'elementInstanceKey':'%s'}],'activateInstructions':[{'elementId':'add','variableInstructions':[{'variables':{'n':9}}]}]}"
            .formatted(element));

    assertEquals(List.of("10"), results(key));
  }

  @Test
  void shouldKeepTheInputsOfAnElementWhoseOutputWasRetried() {
    skep.deploy(
        process(
            "p",
            job(
                "<zeebe:ioMapping><zeebe:input source='=n' target='in'/><zeebe:output source='=assert(n, n = 7)' target='out'/></zeebe:ioMapping>")));
    String key = skep.start("p -s n=1");
    skep.ok("job complete " + skep.jobOf(key));

    skep.ok("instance set " + key + " -s n=7");
    skep.ok("incident retry " + key);

    assertEquals(List.of("1", "7"), results(key));
  }

  @Test
  void shouldKnowThatTheOutputElementOfAnIterationStartsAsNull() {
    skep.deploy(
        process(
            "p",
            """
            <scriptTask id='t'>
              <extensionElements><zeebe:script expression='=[sum]' resultVariable='sum'/></extensionElements>
              <multiInstanceLoopCharacteristics>
                <extensionElements>
                  <zeebe:loopCharacteristics inputCollection='=[1]' outputCollection='sums' outputElement='=sum'/>
                </extensionElements>
              </multiInstanceLoopCharacteristics>
            </scriptTask>"""));

    String key = skep.start("p -s sum=5 --wait");

    assertEquals(List.of("[1]", "[null]", "[null]"), results(key));
  }

  private List<String> results(String key) {
    return skep
        .json("instance show " + key + " --explain")
        .get("explanation")
        .findValues("expressions")
        .stream()
        .flatMap(JsonNode::valueStream)
        .filter(each -> each.get("expression").asText().startsWith("="))
        .map(each -> each.get("result").asText())
        .toList();
  }
}
