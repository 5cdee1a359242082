package io.skep.converter;

import static io.skep.converter.Models.flows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.converter.ComparedEngine.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// How variables cross the boundary of an element. Each case runs on Operaton too, which shows that
/// its expectation is right.
@ParameterizedClass
@ValueSource(strings = {"Skep", "Operaton"})
@Tag("slow")
class VariableRulesTest {
  private static final String ERROR = "<error id='e' errorCode='refused'/>";
  private static final String CALLED =
      "<process id='called' isExecutable='true'><startEvent id='cs'/><endEvent id='ce'/>%s%s</process>"
          .formatted(external("work", ""), flows("cs", "work", "ce"));

  private final ComparedEngine engine;

  VariableRulesTest(String name) {
    engine = name.equals("Skep") ? new SkepEngine() : new OperatonEngine();
  }

  @Test
  void shouldSetTheVariablesOfAnErrorAndItsCodeAndMessage() {
    // given
    String boundary =
        "<boundaryEvent id='b' attachedToRef='x'><errorEventDefinition c:errorCodeVariable='code' c:errorMessageVariable='why'/></boundaryEvent>";
    start("", external("x", "") + boundary + flows("b", "next"), Map.of("retry", false));

    // when
    engine.throwError(task(), "refused", "No funds", Map.of("retry", true));

    // then
    assertNext("{code=refused, retry=true, why=No funds}");
  }

  @Test
  void shouldReturnNullForAVariableThatTheCalledProcessLacks() {
    // given
    start(CALLED, call("<c:out source='problem' target='problem'/>", ""), Map.of("problem", "old"));

    // when
    complete(Map.of());

    // then
    assertNext("{problem=null}");
  }

  @Test
  void shouldReturnVariablesWithAnError() {
    // given
    start(
        ERROR + CALLED,
        call("<c:out source='why' target='reason'/>", "") + errorBoundary(),
        Map.of());

    // when
    engine.throwError(task(), "refused", null, Map.of("why", "late", "other", 1));

    // then
    assertNext("{reason=late}");
  }

  @Test
  void shouldReturnAllVariablesBesideTheMappedOnes() {
    // given
    start(CALLED, call("<c:out variables='all'/><c:out source='a' target='b'/>", ""), Map.of());

    // when
    complete(Map.of("a", 1));

    // then
    assertNext("{a=1, b=1}");
  }

  @Test
  void shouldNotHideTheCallersVariableBehindAnInMapping() {
    // given
    String mappings = "<c:in source='a' target='b'/>" + output("seen", "${b}");
    start(CALLED, call(mappings, ""), Map.of("a", 1, "b", 2));
    assertEquals("work{b=1}", task().toString());

    // when
    complete(Map.of());

    // then
    assertNext("{a=1, b=2, seen=2}");
  }

  @Test
  void shouldKeepTheItemOfALoopOutOfTheCaller() {
    // given
    String loop =
        "<multiInstanceLoopCharacteristics isSequential='true' c:collection='list' c:elementVariable='item'/>";
    String called =
        CALLED.replace(
            external("work", ""), external("work", output("counted", "${loopCounter + 10}")));
    start(
        called,
        call("<c:in variables='all'/><c:out variables='all'/>", loop),
        Map.of("list", new ArrayList<>(List.of(7, 8))));

    // when
    complete(Map.of());
    complete(Map.of());

    // then
    assertNext("{counted=11, list=[7, 8]}");
  }

  @Test
  void shouldApplyOutputParametersOfAnInterruptedElement() {
    // given
    String part =
        "<subProcess id='x'><extensionElements>%s</extensionElements><startEvent id='ps'/>%s%s</subProcess>"
            .formatted(output("tried", "${true}"), external("work", ""), flows("ps", "work"));
    start(ERROR, part + errorBoundary(), Map.of("tried", false));

    // when
    engine.throwError(task(), "refused", null, Map.of());

    // then
    assertNext("{tried=true}");
  }

  @Test
  void shouldTriggerAConditionalBoundaryEventWithTheResult() {
    // given
    String boundary =
        "<boundaryEvent id='b' attachedToRef='x'><conditionalEventDefinition><condition>${stop}</condition></conditionalEventDefinition></boundaryEvent>";
    start(
        "",
        external("x", "") + boundary + external("stopped", "") + flows("b", "stopped"),
        Map.of("stop", false));

    // when
    complete(Map.of("stop", true));

    // then
    assertEquals("stopped{stop=true}", task().toString());
  }

  @Test
  void shouldNotHideTheResultBehindAnOutputParameter() {
    // given
    start("", userTask(output("asked", "${true}")), Map.of("answer", "none"));

    // when
    complete(Map.of("answer", "accept"));

    // then
    assertNext("{answer=accept, asked=true}");
  }

  @Test
  void shouldEvaluateInputParametersOutsideTheirElement() {
    // given
    String inputs =
        """
        <c:inputOutput>
          <c:inputParameter name='a'>${b}</c:inputParameter>
          <c:inputParameter name='b'>${a}</c:inputParameter>
          <c:inputParameter name='sum'>${a + a + b}</c:inputParameter>
        </c:inputOutput>""";

    // when
    start("", external("x", inputs), Map.of("a", 1, "b", 2));

    // then
    assertEquals("x{a=2, b=1, sum=4}", task().toString());
  }

  @Test
  void shouldPreferAnEventSubProcessForAllErrorsToABoundaryEvent() {
    // given
    String handler =
        "<subProcess id='handler' triggeredByEvent='true'><startEvent id='hs'><errorEventDefinition/></startEvent>%s%s</subProcess>"
            .formatted(external("handle", ""), flows("hs", "handle"));
    String part =
        "<subProcess id='x'>%s<startEvent id='ps'/>%s%s</subProcess>"
            .formatted(handler, external("work", ""), flows("ps", "work"));
    start(ERROR, part + errorBoundary(), Map.of());

    // when
    engine.throwError(task(), "refused", null, Map.of());

    // then
    assertEquals("handle{}", task().toString());
  }

  @Test
  void shouldNotEnterTheNextElementAfterAnOutputHasTriggeredAnInterruption() {
    // given
    String part =
        """
        <subProcess id='x'><startEvent id='ps'/>%s%s%s</subProcess>
        <boundaryEvent id='b' attachedToRef='x'><conditionalEventDefinition><condition>${stop}</condition></conditionalEventDefinition></boundaryEvent>"""
            .formatted(
                external("first", output("stop", "${true}")),
                external("second", output("entered", "${true}")),
                flows("ps", "first", "second"));
    start("", part + flows("b", "next"), Map.of("stop", false));

    // when
    complete(Map.of());

    // then
    assertNext("{stop=true}");
  }

  @Test
  void shouldKeepLocalVariablesInTheirElement() {
    // given
    start("", external("x", output("copy", "${a}")), Map.of("a", 1));

    // when
    engine.complete(task(), Map.of("b", 2), Map.of("a", 3));

    // then
    assertNext("{a=1, b=2, copy=3}");
  }

  @Test
  void shouldRunListenersInOrderAndPropagateTheirVariables() {
    // given
    String extensions =
        """
        <c:executionListener event='end' delegateExpression='${ended}'/>
        <c:taskListener event='complete' delegateExpression='${completed}'/>
        <c:taskListener event='create' delegateExpression='${created}'/>
        <c:executionListener event='start' delegateExpression='${started}'/>"""
            + output("mapped", "${log}");
    engine.start(
        model("", userTask(extensions)),
        Map.of(
            "started", appending("s"),
            "created", appending("c"),
            "completed", appending("d"),
            "ended", appending("e")),
        Map.of("log", ""));
    assertEquals("{log=sc}", engine.variables().toString());

    // when
    complete(Map.of("log", "user:"));

    // then
    assertNext("{log=user:de, mapped=user:de}");
  }

  @Test
  void shouldApplyOutputParametersOfAnElementThatAModificationTerminates() {
    // given
    start("", external("x", output("tries", "${tries + 1}")), Map.of("tries", 0));

    // when
    engine.move("x", "next");

    // then
    assertNext("{tries=1}");
  }

  @Test
  void shouldApplyOutputParametersOfAScopeThatAModificationEmpties() {
    // given
    String part =
        "<subProcess id='x'><extensionElements>%s</extensionElements><startEvent id='ps'/>%s%s</subProcess>"
            .formatted(
                output("outer", "${inner + 1}"),
                external("work", output("inner", "${1}")),
                flows("ps", "work"));
    start("", part, Map.of());

    // when
    engine.move("work", "next");

    // then
    assertNext("{inner=1, outer=2}");
  }

  @Test
  void shouldReturnNothingFromACallThatAModificationTerminates() {
    // given
    String mappings =
        "<c:in source='a' target='a'/><c:out source='a' target='b'/>" + output("left", "${true}");
    start(CALLED, call(mappings, ""), Map.of("a", 1));

    // when
    engine.move("x", "next");

    // then
    assertNext("{a=1, left=true}");
  }

  @Test
  void shouldApplyTheParametersOfAnElementThatAModificationActivates() {
    // given
    String parameters =
        """
        <c:inputOutput>
          <c:inputParameter name='attempt'>${tries + 1}</c:inputParameter>
          <c:outputParameter name='tries'>${attempt}</c:outputParameter>
        </c:inputOutput>""";
    start("", external("x", parameters), Map.of("tries", 0));
    complete(Map.of());

    // when
    engine.move("next", "x");
    assertEquals("x{attempt=2, tries=1}", task().toString());
    complete(Map.of());

    // then
    assertNext("{tries=2}");
  }

  private static UnaryOperator<Map<String, Object>> appending(String text) {
    return visible -> Map.of("log", visible.get("log") + text);
  }

  private void start(String roots, String elements, Map<String, Object> variables) {
    engine.start(model(roots, elements), Map.of(), variables);
  }

  /// The element `x`, followed by the task `next`.
  private static Resource model(String roots, String elements) {
    return Models.around(roots, elements + external("next", "") + flows("x", "next"));
  }

  private Task task() {
    List<Task> tasks = engine.tasks();
    assertEquals(1, tasks.size(), tasks::toString);
    return tasks.getFirst();
  }

  private void complete(Map<String, Object> variables) {
    engine.complete(task(), variables, Map.of());
  }

  private void assertNext(String variables) {
    assertEquals("next" + variables, task().toString());
  }

  private static String external(String id, String extensions) {
    return "<serviceTask id='%s' c:type='external' c:topic='work'><extensionElements>%s</extensionElements></serviceTask>"
        .formatted(id, extensions);
  }

  private static String userTask(String extensions) {
    return "<userTask id='x'><extensionElements>%s</extensionElements></userTask>"
        .formatted(extensions);
  }

  private static String call(String extensions, String loop) {
    return "<callActivity id='x' calledElement='called'><extensionElements>%s</extensionElements>%s</callActivity>"
        .formatted(extensions, loop);
  }

  private static String output(String name, String value) {
    return "<c:inputOutput><c:outputParameter name='%s'>%s</c:outputParameter></c:inputOutput>"
        .formatted(name, value);
  }

  private static String errorBoundary() {
    return "<boundaryEvent id='b' attachedToRef='x'><errorEventDefinition errorRef='e'/></boundaryEvent>"
        + flows("b", "next");
  }
}
