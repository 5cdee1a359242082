package io.skep.devtools.check;

import static io.skep.devtools.check.Findings.assertFinds;
import static io.skep.devtools.check.Findings.check;
import static io.skep.devtools.check.Findings.path;
import static io.skep.devtools.check.Findings.summary;
import static io.skep.devtools.check.Sketch.TIMER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.Finding;
import io.skep.analysis.check.ModelCheck;
import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.devtools.ToolShell;
import io.skep.domain.Seeds;
import io.skep.domain.engine.BpmnWriter;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ModelCheckTest {
  private static final String ERROR_A = "<errorEventDefinition errorRef='A'/>";

  @Test
  void shouldReportADeadlockWithoutWhatFollowsFromIt() {
    Sketch sketch = Sketch.of("s>p0>x>t1?a, x>t2!, t1>p1, t2>p1>t3>p2>e, p0>p2");

    assertFinds(sketch, "deadlock p1");
    assertEquals(
        List.of("start at 's'", "'x' takes the flow to 't1'", "complete 't1'"), path(sketch));
  }

  @Test
  void shouldReportTheLineOfARuleWithAMissingCell() {
    String dmn =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="r" name="r" namespace="n">
          <decision id="ragged" name="Ragged"><decisionTable><output name="a"/><output name="b"/>
            <rule id="short"><outputEntry><text>1</text></outputEntry></rule>
          </decisionTable></decision>
        </definitions>""";

    Finding finding = check(new Resource("r.dmn", dmn.getBytes(UTF_8))).findings().getFirst();

    assertEquals("short:3", finding.elementId() + ":" + finding.line());
    assertEquals(
        "Rule 1 of 'ragged' must have one output entry for each output column, but it has 1 for 2",
        finding.message());
  }

  @Test
  void shouldFindADeadlockAfterAnErrorOrEscalation() {
    Sketch error = Sketch.of("s>p1>t1>p2>e1, p1>p2, b>e2").boundary("b", "t1", true, ERROR_A);
    Sketch escalation =
        Sketch.of("s>t>p1>c>p2>e1, p1>p2, b>e2")
            .with("c", "callActivity", Sketch.calls("main"))
            .boundary("b", "c", true, "<escalationEventDefinition escalationRef='upB'/>");

    assertFinds(escalation, "deadlock p2");
    assertEquals(List.of("start at 's'", "'t1' throws the error 'A'"), path(error));
    assertEquals(
        List.of("start at 's'", "complete 't'", "'c' throws the escalation 'B'"), path(escalation));
  }

  @Test
  void shouldAcceptAWaitingTokenThatATerminateEventRemoves() {
    assertFinds(
        Sketch.of("s>p1>t1>p2>e1, p1>p2, b>e2")
            .boundary("b", "t1", true, TIMER)
            .with("e2", "endEvent", "<terminateEventDefinition/>"));
  }

  @Test
  void shouldSearchFromEveryStartEvent() {
    Sketch sketch =
        Sketch.of("s1>p1>t1>p2>e, p1>t2>p2, s2>t2")
            .with("s2", "startEvent", "<signalEventDefinition signalRef='go'/>");

    assertEquals(List.of("start at 's2'", "complete 't2'"), path(sketch));
  }

  @Test
  void shouldReportDuplicateTokensOnce() {
    assertFinds(
        Sketch.of("s>p>t1>x1, p>t2>x1>t3>x2>t4?a, x2>t5!, t4>e, t5>e"), "duplicate-token t3");
    assertFinds(Sketch.of("s>p>t1>x, p>t2>x>t3>t4>t5>e"), "duplicate-token t3");
  }

  @Test
  void shouldAcceptRemindersInALoop() {
    assertFinds(
        Sketch.of("s>x1>t1>x2>x1?again, x2>e1!, b>t2>e2").boundary("b", "t1", false, TIMER));
  }

  @Test
  void shouldKeepConditionsConsistentUntilVariablesCanChange() {
    assertFinds(Sketch.of("s>o>t1?n.a > 5, o>t2?n.a <= 5, t1>x, t2>x>t3>e"));
    assertFinds(Sketch.of("s>o>t1?k = \"a\", o>t2?k = \"b\", t1>x, t2>x>t3>e"));
    assertFinds(Sketch.of("s>o>t1?n > 5, o>t2?n < 6, t1>x, t2>x>t3>e"), "duplicate-token t3");
    assertFinds(Sketch.of("s>p1>x1>p2?odd(n), x1>e1!, p1>x2>p2?odd(n), x2>e2!, p2>e3"));
    assertFinds(Sketch.of("s>p1>x1>p2?ok, x1>e1!, p1>t>x2>p2?ok, x2>e2!, p2>e3"), "deadlock p2");
  }

  @Test
  void shouldReportTheFirstElementOfAnUnreachablePart() {
    assertFinds(Sketch.of("s>x>e1!, x>t1?false, t1>t2>e2"), "unreachable-element t1");
    assertFinds(Sketch.of("s>x>e1!, x>t1?n > 5 and n < -3, t1>e2"), "unreachable-element t1");
    assertFinds(Sketch.of("s>e1, t1>t2>t1"), "unreachable-element t1");
    assertFinds(
        Sketch.of("s>a>e1, b>t>e2").with("a", "task", "").boundary("b", "a", true, TIMER),
        "unreachable-element b");
  }

  @Test
  void shouldFinishLoopsThatDoNotWait() {
    assertFinds(
        Sketch.of("s>x1>c>x2>x1?n < 9, x2>t!, t>e")
            .with("c", "scriptTask", Sketch.script("n + 1", "n")));
  }

  @Test
  void shouldNotMultiplyTheStatesOfParallelTasks() {
    var sketch = Sketch.of("s>p1, p2>e");
    for (int i = 0; i < 20; i++) sketch.flows("p1>ta%d>tb%1$d>tc%1$d>p2".formatted(i));

    assertEquals(61, check(sketch.file("main")).searches().getFirst().states());
  }

  @Test
  void shouldSayWhyItStoppedEarly() {
    Resource endless =
        Sketch.of("s>c1>c2>c1, t>e")
            .with("c1", "scriptTask", Sketch.script("1", "n"))
            .with("c2", "scriptTask", Sketch.script("2", "n"))
            .file("endless");
    Resource growing = Sketch.of("s>x>t1>p>x, p>t2>e").file("growing");

    CheckReport report = check(endless, growing);
    CheckReport limited = ModelCheck.run(List.of(growing), ToolShell.READER, 1);

    assertEquals(List.of("no-end c1", "duplicate-token t2"), summary(report));
    assertEquals(
        "the process can loop without ever waiting", report.searches().get(0).stoppedEarly());
    assertEquals("too many tokens can reach 't2'", report.searches().get(1).stoppedEarly());
    assertEquals("it reached the limit of 1 steps", limited.searches().getFirst().stoppedEarly());
  }

  @Test
  @Tag("slow")
  void shouldRunEveryGeneratedElement() {
    long first = Seeds.first();
    for (long seed = first; seed < first + Integer.getInteger("seeds", 15); seed++) {
      String xml = BpmnWriter.write(ModelGenerator.portable("main", new SplittableRandom(seed)));

      CheckReport report =
          ModelCheck.run(
              List.of(new Resource("a.bpmn", xml.getBytes(UTF_8))), ToolShell.READER, 1_000);

      assertFalse(report.hasErrors() || report.searches().isEmpty(), "seed " + seed);
      assertFalse(CheckText.of(report).contains("raised an incident"), seed + CheckText.of(report));
    }
  }

  @Test
  void shouldReportAnErrorThatNoCallerCatches() {
    Resource child = Sketch.of("s>e").with("e", "endEvent", ERROR_A).file("child");
    Sketch caller = Sketch.of("s>c>e1, b>e2").with("c", "callActivity", Sketch.calls("child"));

    Resource catching = caller.boundary("b", "c", true, ERROR_A).file("main");
    Resource other =
        caller.boundary("b", "c", true, "<errorEventDefinition errorRef='B'/>").file("main");

    assertEquals(List.of("uncaught-error e"), summary(check(child)));
    assertEquals(List.of("uncaught-error e"), summary(check(child, other)));
    assertEquals(List.of(), summary(check(child, catching)));
  }

  @Test
  void shouldFollowTheErrorRulesOfAConvertedProcess() {
    String handler =
        Sketch.of("s2>e2")
            .with("s2", "startEvent", TIMER)
            .with("e2", "endEvent", ERROR_A)
            .content();
    String inner =
        Sketch.of("s1>t1").with("h", "subProcess triggeredByEvent='true'", handler).content();
    Sketch sketch =
        Sketch.of("s>c>e, b>e").with("c", "subProcess", inner).boundary("b", "c", true, ERROR_A);

    assertFinds(sketch, "uncaught-error e2");
    assertEquals(List.of(), summary(check(sketch.converted())));
  }

  @Test
  void shouldReachAdHocActivitiesLinksSignalsAndCompensationHandlers() {
    String tools = Sketch.of("t1>t2, t3>t2").content();
    String link = "<linkEventDefinition name='l'/>";
    String signal = "<signalEventDefinition signalRef='go'/>";
    Sketch sketch =
        Sketch.of("s>a>t>l1, l2>p>w>e1, p>g>e2")
            .with("a", "adHocSubProcess", tools)
            .with("l1", "intermediateThrowEvent", link)
            .with("l2", "intermediateCatchEvent", link)
            .with("w", "intermediateCatchEvent", signal)
            .with("g", "intermediateThrowEvent", signal)
            .boundary("b", "t", true, "<compensateEventDefinition/>")
            .with("undo", "serviceTask isForCompensation='true'", Sketch.JOB);
    String association =
        "<association id='by' associationDirection='One' sourceRef='b' targetRef='undo'/></process>";
    Function<Sketch, List<String>> findings =
        each -> {
          String xml = each.xml("main", "").replace("</process>", association);
          CheckReport report = check(new Resource("a.bpmn", xml.getBytes(UTF_8)));
          assertFalse(report.hasErrors(), CheckText.of(report));
          return summary(report);
        };

    assertEquals(List.of("unreachable-element undo"), findings.apply(sketch));
    assertEquals(
        List.of(), findings.apply(sketch.with("e1", "endEvent", "<compensateEventDefinition/>")));
  }

  @Test
  void shouldReportOnlyNamesThatLookLikeTypos() {
    for (String typo : List.of("orderID", "order_id", "odrerId", "ordrId", "orderrId"))
      assertFinds(reading("orderId", typo), "misspelled-variable r");
    for (String pair :
        List.of(
            "item items",
            "date data",
            "step1a step2a",
            "userName usersName",
            "optionAOk optionBOk"))
      assertFinds(reading(pair.split(" ", -1)[0], pair.split(" ", -1)[1]));
    for (String local :
        List.of("for orderID in a return orderID", "a[orderID = 1]", "{orderID: 1, b: orderID}"))
      assertFinds(reading("orderId", local));
  }

  private static Sketch reading(String set, String expression) {
    return Sketch.of("s>w>r>e")
        .with("w", "scriptTask", Sketch.script("1", set))
        .with("r", "scriptTask", Sketch.script(expression, "result"));
  }

  @Test
  void shouldLocateEveryErrorOfADeployment() {
    Resource invalid = Sketch.of("s>x>e1?a ==, x>t!").with("t", "serviceTask", "").file("invalid");
    Resource caller =
        Sketch.of("s>c").with("c", "callActivity", Sketch.calls("invalid")).file("main");
    var copy = new Resource("old/main.bpmn", caller.content());
    var broken = new Resource("broken.bpmn", "<definitions>\n\n<a></b>".getBytes(UTF_8));
    var form = new Resource("a.form", "{".getBytes(UTF_8));

    CheckReport report = check(invalid, caller, copy, broken, form);

    assertEquals(
        List.of("invalid.bpmn:7", "invalid.bpmn:9", "old/main.bpmn:3", "broken.bpmn:1", "a.form:1"),
        report.findings().stream().map(f -> f.file() + ":" + f.line()).distinct().toList(),
        CheckText.of(report));
    assertEquals(0, report.warnings());
  }

  @Test
  void shouldReportAMissingBoundProcessAsAnErrorOnly() {
    String bound = Sketch.calls("other' bindingType='deployment");

    CheckReport report = check(Sketch.of("s>c").with("c", "callActivity", bound).file("main"));

    assertEquals(List.of("deployment c"), summary(report));
    assertEquals(5, report.findings().getFirst().line());
  }

  @Test
  void shouldAgreeWithADeploymentOnDamagedFiles() {
    long seed = Seeds.first();
    var random = new SplittableRandom(seed);
    for (int i = 0; i < Integer.getInteger("seeds", 40); i++) {
      var xml = new StringBuilder(new String(TangledModel.generate(random).content(), UTF_8));
      int at = random.nextInt(xml.length());
      xml.delete(at, random.nextBoolean() ? at + 1 : xml.indexOf("\n", at));
      var files = List.of(new Resource("a.bpmn", xml.toString().getBytes(UTF_8)));
      var reader = new ParsedModels(ToolShell.READER);

      CheckReport report = ModelCheck.run(files, reader, 200);

      boolean isRejected = new Sandbox(reader, 0, 0).deploy(files) instanceof Rejection;
      assertEquals(isRejected, report.hasErrors(), "seed " + seed);
      for (Finding finding : report.findings())
        assertEquals("a.bpmn", finding.file(), "seed " + seed);
    }
  }
}
