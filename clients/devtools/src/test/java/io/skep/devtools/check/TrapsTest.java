package io.skep.devtools.check;

import static io.skep.devtools.check.Findings.assertFinds;
import static io.skep.devtools.check.Findings.assertSays;
import static io.skep.devtools.check.Findings.check;
import static io.skep.devtools.check.Findings.summary;
import static io.skep.devtools.check.Sketch.TIMER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.devtools.ToolShell;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// What the manual warns of.
class TrapsTest {
  private static final String JOB_TYPE = "<zeebe:taskDefinition type='work'/>";

  private static Sketch activity(String tag, String extensions, String content) {
    return Sketch.of("s>a>e")
        .with("a", tag, "<extensionElements>" + extensions + "</extensionElements>" + content);
  }

  private static String mapping(String kind, String source, String target) {
    return "<zeebe:%s source='=%s' target='%s'/>".formatted(kind, source, target);
  }

  private static String mappings(String... mappings) {
    return "<zeebe:ioMapping>" + String.join("", mappings) + "</zeebe:ioMapping>";
  }

  private static String loop(boolean isSequential, String result) {
    return "<multiInstanceLoopCharacteristics isSequential='%s'><extensionElements><zeebe:loopCharacteristics inputCollection='=[1,2]' inputElement='item' outputCollection='results' outputElement='=%s'/></extensionElements></multiInstanceLoopCharacteristics>"
        .formatted(isSequential, result);
  }

  private static Sketch script(String expression, String result) {
    return Sketch.of("s>a>e").with("a", "scriptTask", Sketch.script(expression, result));
  }

  @Test
  void shouldReportSettingsThatTheEngineIgnores() {
    String output = mappings(mapping("output", "1", "a"), mapping("output", "2", "b"));
    String headers = "<zeebe:taskHeaders><zeebe:header key='%s' value='%s'/></zeebe:taskHeaders>";

    assertSays(
        activity("serviceTask", JOB_TYPE, "<standardLoopCharacteristics/>"),
        "ignored-setting a",
        "runs once");
    for (String tag : List.of("task", "manualTask", "exclusiveGateway", "parallelGateway"))
      assertSays(activity(tag, output, ""), "ignored-setting a", "Mappings");
    assertSays(activity("task", JOB_TYPE, ""), "ignored-setting a", "creates no job");
    assertSays(
        activity("serviceTask", JOB_TYPE + headers.formatted("", "v"), ""),
        "ignored-setting a",
        "header");
    assertFinds(activity("serviceTask", JOB_TYPE + output + headers.formatted("k", ""), ""));
    assertFinds(activity("intermediateThrowEvent", output, ""));
  }

  @Test
  void shouldReportANonInterruptingEventThatLeadsBackIntoItsActivity() {
    String found = "multiplied-activity b";
    assertTrue(withEvent("s>t>e, b>t2>t", false).contains(found));
    assertTrue(withEvent("s>x>t>e, b>t2>x", false).contains(found));
    assertEquals(List.of(), withEvent("s>t>e, b>t2>t", true));
    assertEquals(List.of(), withEvent("s>t>e, b>t2>e2", false));
    assertFalse(withEvent("s>t>o>x>e!, x>t?again, b>t2>o", false).contains(found));
  }

  private static List<String> withEvent(String flows, boolean interrupts) {
    return summary(
        check(new Sketch().boundary("b", "t", interrupts, Sketch.TIMER).flows(flows).file("main")));
  }

  @Test
  void shouldReportExactlyTheCallsThatFindNoFunction() {
    for (String call :
        List.of(
            "substring(\"abc\")",
            "substring(\"abc\", 1)",
            "substring(\"abc\", 1, 1, 1)",
            "substring(string: \"abc\", start position: 1)",
            "substring(text: \"abc\", start position: 1)",
            "now()",
            "now(1)",
            "max(1, 2, 3)",
            "max()",
            "append([1], 2, 3)",
            "cycle(duration(\"PT1H\"))",
            "fromAi(toolCall.a, \"b\")",
            "upper case(\"a\", 1)",
            "index of([1], 1)",
            "distinct values([1], 1)")) {
      Evaluation result = ToolShell.READER.readExpression("=" + call).evaluate(new NoVariables());
      boolean isFound = !result.toString().contains("No function found");

      assertEquals(
          isFound ? List.of() : List.of("unknown-function a"),
          summary(check(script(call, "r").file("main"))),
          call);
    }
    assertSays(script("abs(1, 2)", "r"), "unknown-function a", "Use abs(");
  }

  private record NoVariables() implements EvaluationContext {
    @Override
    public byte[] variable(String name) {
      return null;
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nextRandom() {
      return 0;
    }
  }

  @Test
  void shouldReportExpressionsThatLoseTheirValue() {
    assertSays(script("18446744073709551616", "id"), "lost-value a", "cannot hold");
    assertSays(script("camunda.secrets.KEY", "key"), "lost-value a", "secret");
    assertSays(script("1", "camunda"), "lost-value a", "hides");
    assertFinds(script("18446744073709551615", "id"));
    assertFinds(
        activity(
            "serviceTask",
            JOB_TYPE + mappings(mapping("input", "camunda.secrets.KEY", "key")),
            ""));
  }

  @Test
  void shouldReportACallActivityExactlyIfItsRunLosesResults() {
    Resource child = Sketch.of("s>t>e").file("child");
    for (String attribute :
        List.of("", "propagateAllChildVariables='false'", "propagateAllParentVariables='false'")) {
      for (String output : List.of("", mappings(mapping("output", "1", "one")))) {
        for (boolean isSequential : List.of(false, true)) {
          String call = "<zeebe:calledElement processId='child' %s/>".formatted(attribute);
          Resource parent =
              activity("callActivity", call + output, loop(isSequential, "loopCounter"))
                  .file("main");

          List<String> expected =
              results(parent, child).equals("[1,2]") ? List.of() : List.of("lost-value a");

          assertEquals(expected, summary(check(parent, child)), attribute + output + isSequential);
        }
      }
    }
    String call = "<zeebe:calledElement processId='=child'/>";
    String inner =
        activity("callActivity", call, "").content().replace("'s'", "'s2'").replace("'e'", "'e2'");
    assertFinds(
        Sketch.of("s>t>c>e").with("c", "subProcess", loop(false, "loopCounter") + inner),
        "lost-value a");
  }

  /// The process variable `results` after a run; `null` if it is not set.
  private static String results(Resource... files) {
    var sandbox = new Sandbox(ToolShell.READER, 0, 0);
    var last = new AtomicReference<String>();
    sandbox.onEvent(
        event -> {
          if (event instanceof VariableEvent.Assignment set
              && set.name().equals("results")
              && set.scopeKey() == set.processInstanceKey())
            last.set(new String(set.document().value(set.member()), UTF_8));
        });
    sandbox.deploy(List.of(files));
    sandbox.start("main", JsonObject.empty());
    while (!sandbox.jobs().isEmpty())
      sandbox.process(new CompleteJob(sandbox.jobs().getFirst().key(), JsonObject.empty()));
    return last.get();
  }

  @Test
  void shouldReportOutputsThatStayInOneItemOfALoop() {
    String input = mapping("input", "0", "total");
    String changed = JOB_TYPE + mappings(input, mapping("output", "total + 1", "total"));
    String item = JOB_TYPE + mappings(mapping("output", "true", "item.done"));

    assertSays(activity("serviceTask", changed, loop(false, "other")), "lost-value a", "'total'");
    assertSays(activity("serviceTask", item, loop(false, "other")), "lost-value a", "'item'");
    assertFinds(activity("serviceTask", changed, loop(false, "total")));
    assertFinds(activity("serviceTask", item, loop(false, "item")));
    assertFinds(activity("serviceTask", changed, ""));
    assertFinds(
        activity(
            "serviceTask",
            JOB_TYPE + mappings(input, mapping("output", "total", "total")),
            loop(false, "other")));
  }

  @Test
  void shouldReportAScriptExactlyIfItsRunLosesTheResult() {
    String script = "<zeebe:script expression='=[n, 7]' resultVariable='results'/>";
    String unrelated = mapping("output", "1", "other");
    for (String input : List.of("", mapping("input", "0", "n"), mapping("input", "0", "results"))) {
      for (String output : List.of("", unrelated, mapping("output", "results", "results"))) {
        Resource file = activity("scriptTask", script + mappings(input, output), "").file("main");

        List<String> expected = results(file) == null ? List.of("lost-value a") : List.of();

        assertEquals(expected, summary(check(file)), input + output);
      }
    }
    String local = script.replace("results", "r") + mappings(mapping("input", "0", "r"));
    assertFinds(activity("scriptTask", local, loop(false, "r")));
    // A task that exists only for its mappings.
    assertFinds(activity("scriptTask", script.replace("[n, 7]", "1") + mappings(unrelated), ""));
  }

  @Test
  void shouldReportADecisionWhoseResultNoOutputMappingReads() {
    String decision = "<zeebe:calledDecision decisionId='=id' resultVariable='risk'/>";

    assertSays(
        activity("businessRuleTask", decision + mappings(mapping("output", "1", "one")), ""),
        "lost-value a",
        "'risk'");
  }

  @Test
  void shouldReportACompensationHandlerThatReadsTheItemOfALoop() {
    assertSays(compensated("item.id", ""), "lost-value undo", "'item'");
    assertFinds(compensated("results", ""));
    assertFinds(compensated("item.id", loop(false, "1")));
  }

  private static Sketch compensated(String source, String handlerLoop) {
    String inputs = JOB_TYPE + mappings(mapping("input", source, "booking"));
    return activity("serviceTask", JOB_TYPE, loop(false, "1"))
        .with("e", "endEvent", "<compensateEventDefinition/>")
        .boundary("b", "a", true, "<compensateEventDefinition/>")
        .with(
            "undo",
            "serviceTask isForCompensation='true'",
            "<extensionElements>" + inputs + "</extensionElements>" + handlerLoop)
        .artifact("<association id='link' sourceRef='b' targetRef='undo'/>");
  }

  @Test
  void shouldReportADateVariableExactlyIfItsExpressionGivesNull() {
    for (String expression :
        List.of(
            "due > now()",
            "today() >= order.due",
            "due = now()",
            "due + duration(\"P1D\")",
            "due + @\"P1D\"",
            "now() - due",
            "date(\"2026-03-02\") > due",
            "due > now() - duration(\"P1D\")",
            "date and time(due) > now()",
            "date and time(due) + duration(\"P1D\") * n",
            "n > today().year",
            "n > duration(\"P1D\") / duration(\"PT1H\")",
            "due + string(today())",
            "some due in [now()] satisfies due >= now()",
            "{due: now(), late: due > now()}.late")) {
      String due = "\"2026-03-02T09:00:00Z\"";
      String withValues =
          "={due: %s, order: {due: %1$s}, n: 1, r: %s}.r".formatted(due, expression);
      var value =
          (Evaluation.Value)
              ToolShell.READER.readExpression(withValues).evaluate(new NoVariables());
      boolean isNull = new String(value.json(), UTF_8).equals("null");

      assertEquals(
          isNull ? List.of("unconverted-date a") : List.of(),
          summary(check(script(expression, "r").file("main"))),
          expression);
    }
    // Between the mappings of an element, a date keeps its type.
    String late = mapping("input", "start > now()", "late");
    for (String target : List.of("start", "period.start"))
      assertFinds(
          activity(
              "serviceTask", JOB_TYPE + mappings(mapping("input", "now()", target), late), ""));
  }

  @Test
  void shouldReportAToolThatOverwritesAVariableOfItsAgent() {
    String agent = "<zeebe:taskDefinition type='io.camunda.agenticai:aiagent-job-worker:1'/>";
    String tool = "<scriptTask id='tool'>" + Sketch.script("1", "%s") + "</scriptTask>";

    assertSays(
        activity("adHocSubProcess", agent, tool.formatted("data")), "lost-value tool", "'data'");
    assertFinds(activity("adHocSubProcess", agent, tool.formatted("toolCallResult")));
    assertFinds(activity("adHocSubProcess", JOB_TYPE, tool.formatted("data")));
  }

  @Test
  void shouldNameTheInterruptingEventSubProcessThatHidesACatchEvent() {
    String escalation = "<escalationEventDefinition escalationRef='upA'/>";
    Sketch caller =
        Sketch.of("s>c>e, b>e")
            .with("c", "callActivity", Sketch.calls("main"))
            .boundary("b", "c", true, escalation);

    assertSays(
        rethrowing("<errorEventDefinition errorRef='A'/>"),
        "uncaught-error e2",
        "leaves an interrupting event sub-process");
    assertEquals(
        List.of("uncaught-escalation e2", "unreachable-element b"),
        summary(check(rethrowing(escalation).file("main"))));
    assertEquals(
        List.of("unreachable-element b"),
        summary(check(rethrowing(escalation).file("main"), caller.file("caller"))));
    assertFinds(Sketch.of("s>e").with("e", "endEvent", escalation));
  }

  private static Sketch rethrowing(String event) {
    String handler =
        Sketch.of("s2>e2").with("s2", "startEvent", TIMER).with("e2", "endEvent", event).content();
    String inner =
        Sketch.of("s1>t1").with("h", "subProcess triggeredByEvent='true'", handler).content();
    return Sketch.of("s>c>e, b>e").with("c", "subProcess", inner).boundary("b", "c", true, event);
  }
}
