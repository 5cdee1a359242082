package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.Models.catchEvent;
import static io.skep.bootstrap.cli.Models.condition;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.late;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static io.skep.bootstrap.cli.Models.timer;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `skep instance show` and `skep instance history`.
@Tag("slow")
@Tag("cli")
class InspectionCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private static String forEach(String task) {
    return task.replace(
        "</serviceTask>",
        """
        <multiInstanceLoopCharacteristics><extensionElements>
          <zeebe:loopCharacteristics inputCollection='=for i in 0..count-1 return i' inputElement='item'/>
        </extensionElements></multiInstanceLoopCharacteristics></serviceTask>""");
  }

  private String startOrder() {
    skep.deploy(Models.ORDER);
    return skep.start("order");
  }

  private void assertWaitsFor(String expected, String instance) {
    eventually(() -> assertContains("  " + expected + "  ", skep.ok("instance show " + instance)));
  }

  @Test
  void shouldShowWhatAnInstanceWaitsFor() {
    assertEquals(
        """
        order, version 1: running since ####-##-## ##:##:## UTC

        WAITS AT  FOR                                   SINCE                    KEY
        pay       job pay, not activated by any worker  ####-##-## ##:##:## UTC  ################
        """,
        masked(skep.ok("instance show " + startOrder())));
  }

  @Test
  void shouldShowThatAnInstanceWaitsForAListenerOfItsProcess() {
    skep.deploy(
        process(
            "order",
            """
        <extensionElements><zeebe:executionListeners>
          <zeebe:executionListener eventType='end' type='clean-up'/>
        </zeebe:executionListeners></extensionElements>"""));

    assertEquals(
        """
        order, version 1: running since ####-##-## ##:##:## UTC

        WAITS AT  FOR                                        SINCE                    KEY
        order     job clean-up, not activated by any worker  ####-##-## ##:##:## UTC  ################
        """,
        masked(skep.ok("instance show " + skep.start("order"))));
  }

  @Test
  void shouldPointToJoinsIfAnInstanceWaitsForNothingElse() {
    skep.deploy(
        Models.definitions(
            "order",
            "<startEvent id='start'/><exclusiveGateway id='split' default='split-join'/><task id='never'/><parallelGateway id='join' name='Both done'/>"
                + "<sequenceFlow id='no' sourceRef='split' targetRef='never'><conditionExpression>=false</conditionExpression></sequenceFlow>"
                + flow("start", "split")
                + flow("split", "join")
                + flow("never", "join")));
    String key = skep.start("order");

    assertContains(
        "skep instance modify " + key + " --activate GATEWAY", skep.ok("instance show " + key));
    assertWaitsFor("a branch that has not arrived at joining gateway Both done (join)", key);
  }

  @Test
  void shouldMarkVariablesOfScopesThatHaveEnded() {
    String input = "<zeebe:ioMapping><zeebe:input source='=%d' target='item'/></zeebe:ioMapping>";
    skep.deploy(
        process(
            "order",
            element(
                "serviceTask",
                "pay",
                "<zeebe:taskDefinition type='pay'/>" + input.replace("%d", "1")),
            element(
                "serviceTask",
                "ship",
                "<zeebe:taskDefinition type='ship'/>" + input.replace("%d", "2"))));
    String key = skep.start("order");
    skep.ok("job complete " + skep.jobOf(key));

    String out = skep.ok("instance show " + key);

    assertEquals(
        """
        VARIABLE  VALUE  SCOPE
        item      1      ################ (ended)
        item      2      ################
        """,
        masked(out.substring(out.indexOf("VARIABLE"))));
    assertFalse(out.contains("GATEWAY"), out);
  }

  @Test
  void shouldReadOnlyTheOldestElementsOfALargeInstanceAndThoseWithIncidents() {
    skep.deploy(process("order", forEach(task("send"))));
    String key = skep.start("order -s count=900");
    eventually(() -> assertEquals(900, skep.list("job list --limit 900", "jobKey").size()));
    List<String> jobs = skep.list("job list --limit 900", "jobKey");
    for (int i : new int[] {0, 450, 899}) skep.ok("job fail " + jobs.get(i) + " -m Refused");
    eventually(() -> assertEquals(3, skep.list("incident list", "incidentKey").size()));
    skep.proxy.requests.clear();

    String out = skep.ok("instance show " + key);

    assertEquals(6, skep.proxy.sent("GET */wait-reasons").size());
    assertEquals(3, out.lines().filter(line -> line.matches("send +its incident.*")).count(), out);
    assertContains("The instance has over 500 active elements", out);
    assertFalse(out.contains("(ended)"), out);
  }

  @Test
  void shouldShowIncidentsFirstAndInFull() {
    skep.deploy(process("order", forEach(task("send"))));
    String key = skep.start("order -s count=100");
    eventually(() -> assertEquals(100, skep.list("job list --limit 100", "jobKey").size()));
    String frame = "at " + "a.".repeat(60);
    skep.ok(
        "job fail "
            + skep.list("job list --limit 100", "jobKey").get(90)
            + " -m 'Refused\r\n\t"
            + frame
            + "\u001b[2J'");

    List<String> lines = skep.ok("instance show " + key).lines().toList();

    assertContains(
        "Incident " + skep.single("incident list", "incidentKey") + " at send", lines.get(2));
    assertEquals(
        List.of("  with item=90, loopCounter=91", "  Refused", "      " + frame + "\\u001b[2J"),
        lines.subList(3, 6));
    assertEquals("  Cause: The job failed and has no retries left.", lines.get(6));
    int heading = lines.subList(6, lines.size()).indexOf("") + 7;
    assertTrue(
        lines
            .get(heading + 1)
            .matches(
                "send +its incident to be resolved.* "
                    + skep.single("incident list", "elementInstanceKey")),
        lines::toString);
    assertTrue(lines.contains("and 71 more; --all shows them"), lines::toString);
    assertEquals(
        101,
        skep.ok("instance show " + key + " --all")
            .lines()
            .filter(line -> line.startsWith("send "))
            .count());
  }

  @Test
  void shouldShowAllThatCanMoveAnInstance() {
    String signal = "<signalEventDefinition signalRef='s1'/></boundaryEvent>";
    skep.deploy(
        process(
            "order",
            "<receiveTask id='pay' messageRef='m1'/>",
            task("ship"),
            "<boundaryEvent id='late' attachedToRef='pay' cancelActivity='false'>"
                + timer("timeCycle", "R3/2100-01-03T00:00:00Z/P1D")
                + "</boundaryEvent>",
            "<boundaryEvent id='halted' attachedToRef='pay'>" + signal,
            "<boundaryEvent id='later' attachedToRef='ship'>" + signal,
            "<subProcess id='withdrawal' triggeredByEvent='true'><startEvent id='withdrawn'><messageEventDefinition messageRef='m2'/></startEvent></subProcess>",
            "<subProcess id='check' triggeredByEvent='true'><startEvent id='large'>"
                + condition("=a > 1")
                + "</startEvent></subProcess>"));
    String key = skep.start("order -s id=a -s a=0");

    eventually(
        () -> {
          String out = skep.ok("instance show " + key);
          assertContains("  message paid with key a  ", out);
          assertEquals(
              """
        OTHER TRIGGER                                          AT         ON
        timer, due 2100-01-03 00:00:00 UTC, then 2 more times  late       pay
        message stop with key a                                withdrawn  order
        signal halt                                            halted     pay
        condition =a > 1                                       large      order

        """,
              out.substring(out.indexOf("OTHER TRIGGER"), out.indexOf("VARIABLE")));
        });
  }

  @Test
  void shouldListTheBoundaryEventOfAMultiInstanceActivityOnce() {
    skep.deploy(
        process(
            "order",
            forEach(task("send")),
            "<boundaryEvent id='halted' attachedToRef='send'><signalEventDefinition signalRef='s1'/></boundaryEvent>"));

    String out = skep.ok("instance show " + skep.start("order -s count=3"));

    assertEquals(3, out.lines().filter(line -> line.contains("job send")).count(), out);
    assertEquals(1, out.lines().filter(line -> line.startsWith("signal halt")).count(), out);
  }

  @Test
  void shouldNotListTheEventsOfAGatewayAsOtherTriggers() {
    skep.deploy(
        Models.definitions(
            "order",
            "<startEvent id='start'/><eventBasedGateway id='either'/>"
                + late()
                + catchEvent("paid", "<messageEventDefinition messageRef='m1'/>")
                + flow("start", "either")
                + flow("either", "late")
                + flow("either", "paid")));

    String out = skep.ok("instance show " + skep.start("order -s id=a"));

    assertContains("timer, due 2100-01-01 00:00:00 UTC", out);
    assertFalse(out.contains("OTHER TRIGGER"), out);
  }

  @Test
  void shouldNameTimersSignalsAndConditions() {
    skep.deploy(
        process(
            "order",
            late(),
            catchEvent("halted", "<signalEventDefinition signalRef='s1'/>"),
            catchEvent("large", condition("=x > 1"))));
    String key = skep.start("order -s x=0");

    assertWaitsFor("timer, due 2100-01-01 00:00:00 UTC", key);
    skep.ok("timer fire " + skep.single("timer list", "timerKey"));
    assertWaitsFor("signal halt", key);
    assertEquals("Broadcast ################\n", masked(skep.ok("message broadcast halt")));
    assertWaitsFor("condition =x > 1", key);
  }

  @Test
  void shouldSayThatAWorkerHasAJobOnlyUntilItsDeadline() {
    String key = startOrder();

    skep.activate("pay", "'timeout':1");
    assertWaitsFor("job pay, which worker ada did not finish in time", key);

    eventually(() -> assertEquals(1, skep.activate("pay", "'timeout':3600000").size()));
    assertWaitsFor("job pay, activated by worker ada", key);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --retries 2 | has failed and has 2 retries left
          --retries 0 | has no retries left
          --error E   | has thrown an error
          """)
  void shouldSayHowAnActivatedJobFailed(String options, String description) {
    String key = startOrder();
    String job = skep.activate("pay", "'timeout':3600000").get(0).get("jobKey").asText();
    assertWaitsFor("job pay, activated by worker ada", key);

    skep.ok("job fail " + job + " " + options);

    assertContains("job pay, which " + description + "  ", skep.ok("instance show " + key));
  }

  @Test
  void shouldNameTheLimitsAndPausesOfAJob() {
    String key = startOrder();

    skep.ok("worker set-limit pay --max-active 2");
    assertWaitsFor("job pay, not activated by any worker; its type is limited to 2 at once", key);

    skep.ok("job pause --type pay");
    assertWaitsFor("job pay, not activated by any worker; its type is paused", key);
  }

  @Test
  void shouldGiveAJobThatALimitHoldsItsOwnCode() {
    // given
    skep.deploy(Models.ORDER);
    skep.ok("worker set-limit pay --max-active 1");
    List<String> keys = skep.startThree("order");

    // when
    for (int i = 0; i < keys.size(); i++) skep.activate("pay", "'timeout':600000");

    // then
    eventually(
        () -> assertTrue(keys.stream().anyMatch(key -> waitCodes(key).contains("JOB_LIMITED"))));
  }

  private List<String> waitCodes(String instance) {
    return skep.get("/v2/process-instances/" + instance + "/wait-reasons").findValuesAsText("code");
  }

  @Test
  void shouldNameTheJobTypeOfAJobBasedUserTask() {
    skep.deploy(process("order", "<userTask id='approve'/>"));

    assertWaitsFor(
        "a user to complete the task; job io.camunda.zeebe:userTask", skep.start("order"));
  }

  @Test
  void shouldSayWhoHasToCompleteAUserTask() {
    String assigned = "<zeebe:userTask/><zeebe:assignmentDefinition assignee='ada'/>";
    skep.deploy(process("order", element("userTask", "check", assigned)));

    assertWaitsFor("ada to complete the task", skep.start("order"));
  }

  @Test
  void shouldReadAllPagesOfASearch() {
    skep.deploy(Models.ORDER);
    String variables =
        IntStream.range(0, 1_001)
            .mapToObj(i -> "\"amount" + i + "\":1")
            .collect(joining(",", "{", "}"));

    String out = skep.ok("instance show " + skep.start("order -v " + variables));

    assertEquals(1_001, out.lines().filter(line -> line.startsWith("amount")).distinct().count());
    assertEquals(2, skep.proxy.sent("POST /v2/variables/search").size());
  }

  @Test
  void shouldShowTheHistoryInOrder() {
    skep.deploy(Models.ORDER);
    String key = skep.start("order -s a=1");
    String job = skep.jobOf(key);
    skep.ok("job fail " + job + " -m No");
    skep.ok("incident retry --process order --yes");
    skep.ok("job complete " + job + " -s a=2 -s b=5");
    // Fixed times, so that the order does not depend on steps that share a millisecond.
    String first = "'2020-01-01T00:00:00.000Z'";
    String later = "'2020-01-01T00:01:05.000Z'";
    skep.proxy.on("GET /v2/process-instances/*", skep.patched("{'startDate':" + first + "}"));
    patchItems(
        "element-instances",
        "{'startDate':" + first + ",'endDate':" + first + "}",
        "{'startDate':" + first + ",'endDate':" + later + "}",
        "{'startDate':" + later + "}");
    patchItems("incidents", "{'creationTime':" + first + "}");
    patchItems("variable-values", "{'replacedDate':" + later + "}");
    patchItems(
        "batch-operation-items",
        "{'processedDate':" + later + "}",
        "{'state':'ACTIVE','processedDate':null}");

    assertEquals(
        """
        TIME                     WHAT       NAME              DETAILS
        2020-01-01 00:00:00 UTC  instance   order             started with version 1
                                 variable   a                 1
        2020-01-01 00:00:00 UTC  element    start             start event, completed
        2020-01-01 00:00:00 UTC  element    pay               service task, completed after 1 min 5 s
        2020-01-01 00:00:00 UTC  incident   pay               resolved: No
        2020-01-01 00:01:05 UTC  operation  ################  resolve incident, completed
        2020-01-01 00:01:05 UTC  variable   a                 1 -> 2, by pay
                                 variable   b                 5
        2020-01-01 00:01:05 UTC  element    ship              service task, active
        """,
        masked(skep.ok("instance history " + key)));
    assertEquals(List.of("2"), skep.json("instance history " + key).findValuesAsText("newValue"));
  }

  private void patchItems(String entity, String... items) {
    skep.proxy.on(
        "POST /v2/" + entity + "/search",
        skep.patched("{'items':[" + String.join(",", items) + "]}"));
  }
}
