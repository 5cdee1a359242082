package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.cli.FakeApi.Result;
import io.skep.cli.output.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `skep instance`, `history`, `decisions`, and what repairs one instance.
class InspectionTest {
  private final FakeApi api = new FakeApi();

  InspectionTest() throws IOException {
    api.answers(
        "GET /v2/process-instances/9",
        json(
            "{'processDefinitionId':'order','processDefinitionVersion':1,'processDefinitionKey':'1',"
                + "'state':'ACTIVE','startDate':'2026-01-01T00:00:00.000Z'}"));
    api.answers(
        "GET /v2/process-definitions/1/xml",
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL">
          <signal id="s" name="halt"/>
          <process id="order">
            <boundaryEvent id="halted" attachedToRef="pay"><signalEventDefinition signalRef="s"/></boundaryEvent>
            <boundaryEvent id="later" attachedToRef="ship"><signalEventDefinition signalRef="s"/></boundaryEvent>
            <subProcess id="check" triggeredByEvent="true"><startEvent id="large">
              <conditionalEventDefinition><condition>=a > 1</condition></conditionalEventDefinition>
            </startEvent></subProcess>
          </process>
        </definitions>""");
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private void finds(String entity, String... items) {
    api.answers(
        "POST /v2/" + entity + "/search", json("{'items':[{" + String.join("},{", items) + "}]}"));
  }

  @Test
  void shouldShowTroubleFirstAndWhole() {
    // given
    var elements = new ArrayList<String>();
    for (int key = 100; key < 200; key++)
      elements.add(
          "'elementId':'send','elementInstanceKey':'%d','hasIncident':%b"
              .formatted(key, key == 190));
    finds("element-instances", elements.toArray(String[]::new));
    finds("variables", "'name':'item','value':'90','scopeKey':'190'");
    String frame = "at " + "a.".repeat(60);
    finds(
        "process-instances/9/incidents",
        "'incidentKey':'3','elementId':'send','elementInstanceKey':'190','processInstanceKey':'9',"
            + "'errorMessage':'Refused\\r\\n\\t%s\\u001b[2J'".formatted(frame));

    // when
    List<String> lines = api.type("instance", "9").out().lines().toList();

    // then
    assertTrue(lines.get(2).startsWith("Incident 3 at send"), lines::toString);
    assertEquals(
        List.of("  with item=90", "  Refused", "      " + frame + "\\u001b[2J"),
        lines.subList(3, 6));
    assertTrue(lines.get(8).matches("send +its incident to be resolved +190"), lines::toString);
    assertTrue(lines.contains("and 70 more; --all shows them"), lines::toString);
    assertTrue(api.type("instance", "9", "--all").out().contains(" 199\n"));
  }

  @Test
  void shouldShowAllThatCanMoveAnInstance() {
    // given
    finds(
        "element-instances",
        "'elementId':'pay','elementInstanceKey':'10','type':'RECEIVE_TASK'",
        "'elementId':'either','elementInstanceKey':'11','type':'EVENT_BASED_GATEWAY'");
    finds(
        "timers",
        "'elementId':'late','elementInstanceKey':'10','dueDate':'2026-01-03T00:00:00.000Z','repetitions':3",
        "'elementId':'one','elementInstanceKey':'11'");
    finds(
        "message-subscriptions",
        "'elementId':'pay','elementInstanceKey':'10'",
        "'elementId':'withdrawn','elementInstanceKey':'9','messageName':'stop','correlationKey':'a'");

    // when
    String out = api.type("instance", "9").out();

    // then
    assertEquals(
        """
        ALSO MOVED BY                                   AT         ON
        the time 2026-01-03 00:00:00, and 2 times more  late       pay
        message stop with key a                         withdrawn  order
        signal halt                                     halted     pay
        condition =a > 1                                large      order
        """,
        out.substring(out.indexOf("ALSO")));
  }

  @Test
  void shouldLoseNothingOfATextInAWholeRow() {
    var random = new SplittableRandom(3);
    for (int i = 0; i < 300; i++) {
      var text = new StringBuilder();
      for (int n = random.nextInt(400); n > 0; n--)
        text.append(
            random.nextInt(60) > 0 ? (random.nextBoolean() ? "a" : "😀") : n % 2 == 0 ? " " : "\n");
      var table = new Table("");
      table.wholeRow(text.toString());
      var out = new StringWriter();
      table.print(new PrintWriter(out));
      assertEquals(text.toString().replaceAll("\\s", ""), out.toString().replaceAll("\\s", ""));
      assertTrue(
          out.toString().lines().allMatch(line -> line.matches("[a 😀]{0,80}")), out::toString);
    }
  }

  @Test
  void shouldTellAHistoryInOrder() throws IOException {
    // given
    String first = "'2026-01-01T00:00:00.000Z'";
    String later = "'2026-01-01T00:01:05.000Z'";
    finds(
        "element-instances",
        "'elementId':'ship','elementInstanceKey':'15','type':'TASK','state':'ACTIVE','startDate':"
            + later,
        "'elementId':'pay','elementInstanceKey':'11','type':'TASK','state':'COMPLETED','startDate':%s,'endDate':%s"
            .formatted(first, later));
    finds(
        "incidents",
        "'incidentKey':'12','elementId':'pay','state':'RESOLVED','errorMessage':'No','creationTime':"
            + first);
    finds(
        "variables",
        "'variableKey':'10','name':'a','value':'2'",
        "'variableKey':'14','name':'b','value':'5'");
    finds(
        "variable-values",
        "'variableKey':'10','value':'1','elementId':'pay','replacedDate':" + later);
    finds(
        "batch-operation-items",
        "'batchOperationKey':'7','operationType':'RESOLVE_INCIDENT','state':'COMPLETED','processedDate':"
            + later,
        "'batchOperationKey':'8','state':'ACTIVE','processedDate':null");

    // when, then
    assertEquals(
        """
        TIME                 WHAT       NAME   DETAILS
        2026-01-01 00:00:00  instance   order  started; it has version 1
                             variable   a      1
        2026-01-01 00:00:00  element    pay    task, completed after 1 min 5 s
        2026-01-01 00:00:00  incident   pay    resolved: No
        2026-01-01 00:01:05  operation  7      resolve incident, completed
        2026-01-01 00:01:05  variable   a      1 -> 2, by pay
                             variable   b      5
        2026-01-01 00:01:05  element    ship   task, active
        """,
        api.type("history", "9").out());
    JsonNode all = Json.MAPPER.readTree(api.type("history", "9", "--json").out());
    assertEquals("2", all.at("/items/5/item/newValue").asText());
  }

  @Test
  void shouldFailIfAnIncidentComesAgain() {
    // given
    api.answersOnce("POST /v2/incidents/search", 200, json("{'items':[{'incidentKey':'3'}]}"));
    finds("incidents", "'incidentKey':'4','errorMessage':'Still no amount'");

    // when
    Result result = api.type("retry", "3");

    // then
    assertEquals(Terminal.FAILED, result.code());
    assertEquals("It has failed again, incident 4: Still no amount\n", result.err());
  }

  @Test
  void shouldWaitUntilARetriedJobIsDone() {
    // given
    finds("incidents", "'incidentKey':'3','jobKey':'4'");
    api.answersOnce("POST /v2/jobs/search", 200, json("{'items':[{'jobKey':'4'}]}"));

    // when, then
    assertEquals(0, api.type("retry", "3", "--wait", "600").code());
    assertEquals(2, api.sent("POST /v2/jobs/search").size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fail 4 -m No                         | failure | {"errorMessage":"No","variables":{},"retries":0}
          fail 4 -m No --retries 2 --backoff 3 | failure | {"errorMessage":"No","variables":{},"retries":2,"retryBackOff":3000}
          fail 4 -m No --error E -s a=1        | error   | {"errorMessage":"No","variables":{"a":1},"errorCode":"E"}
          """)
  void shouldFailAJob(String words, String call, String body) {
    assertEquals(0, api.type(words.split(" ")).code());
    assertEquals(body, api.sent("POST /v2/jobs/4/" + call).getFirst().body());
  }

  @Test
  void shouldStartWithABusinessIdAndTags() {
    api.type("start", "order", "-b", "A-1", "--tag", "web", "--tag", "new");
    assertTrue(
        api.requests.getFirst().body().contains(json("'businessId':'A-1','tags':['web','new']")));
  }

  @Test
  void shouldShowTheRulesOfAnEvaluation() {
    // given
    String decision =
        """
        {'decisionDefinitionId':'rate','decisionDefinitionVersion':2,'result':'5',
         'evaluatedInputs':[{'inputName':'Amount','inputValue':'20'}],
         'matchedRules':[{'ruleIndex':3,'evaluatedOutputs':[{'outputName':'Rate','outputValue':'5'}]}]}""";
    api.answers(
        "POST /v2/decision-definitions/evaluation",
        json("{'evaluatedDecisions':[" + decision + "]}"));
    finds("decision-instances", "'decisionEvaluationInstanceKey':'6-1'");
    api.answers("GET /v2/decision-instances/6-1", json(decision));

    // when, then
    String report = "rate, version 2: 5\n  input Amount = 20\n  rule 3: Rate = 5\n";
    assertEquals(report, api.type("evaluate", "rate", "-s", "amount=20").out());
    assertEquals(report, api.type("decisions", "6-1").out());
    assertTrue(api.type("decisions", "rate").out().endsWith("3      5\n"));
  }

  @Test
  void shouldFailIfADecisionDoes() {
    api.answers("POST /v2/decision-definitions/evaluation", json("{'failureMessage':'Two rules'}"));
    assertEquals(new Result(1, "", "Two rules\n"), api.type("evaluate", "rate"));
  }

  @Test
  void shouldKeepWarningsApartFromTheResultOfAnExpression() {
    api.answers(
        "POST /v2/expression/evaluation", json("{'result':null,'warnings':[{'message':'No a'}]}"));
    assertEquals(new Result(0, "null\n", "Warning: No a\n"), api.type("evaluate", "=a"));
  }
}
