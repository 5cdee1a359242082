package io.skep.converter;

import static io.skep.converter.Finding.Severity.ERROR;
import static io.skep.converter.Finding.Severity.HANDWORK;
import static io.skep.converter.Finding.Severity.NOTE;
import static io.skep.converter.Finding.Severity.REVIEW;
import static io.skep.converter.Models.CONVERTER;
import static io.skep.converter.Models.around;
import static io.skep.converter.Models.findings;
import static io.skep.converter.Models.flows;
import static io.skep.converter.Models.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Models that Camunda 7 runs, and that a deployment would reject without a repair.
class RepairsTest {
  private static final ConversionOptions STARTER =
      ConversionOptions.defaults().withStarter(List.of());

  @Test
  void shouldGenerateStableIdsAndNameTheLineOfEachElement() {
    // given
    Resource model =
        Models.process(
            """
            <startEvent id='s'/><exclusiveGateway id='x'/><endEvent id='a'/><endEvent id='flow_x_a'/>
            <sequenceFlow sourceRef='s' targetRef='x'/>
            <sequenceFlow sourceRef='x' targetRef='a'><conditionExpression>${n > 1}</conditionExpression></sequenceFlow>
            <sequenceFlow sourceRef='x' targetRef='flow_x_a'><conditionExpression>${n > 0}</conditionExpression></sequenceFlow>
            <endEvent/>""");

    // when
    Conversion conversion = CONVERTER.convert(model);

    // then
    assertEquals(
        List.of("flow_s_x:4", "flow_x_a2:5", "flow_x_flow_x_a:6", "endEvent_p:7"),
        findings(conversion, NOTE).stream()
            .filter(each -> each.message().contains("had no ID"))
            .map(each -> each.elementId() + ":" + each.line())
            .toList());
    assertEquals(text(conversion.resource()), text(CONVERTER.convert(model).resource()));
    assertEquals(List.of("s", "x", "a", "p"), new Run(model).start("{'n': 2}").passed());
  }

  @Test
  void shouldNameTheLineOfARejectedPartThatHasNoId() {
    // given
    Resource model =
        around(
            "<intermediateCatchEvent id='x'>\n<signalEventDefinition/></intermediateCatchEvent>");
    DeploymentCheck check = _ -> Optional.of("- Element: x > signalEventDefinition\n - ERROR: No");

    // when
    Finding error = findings(new Converter(STARTER, check).convert(model), ERROR).getFirst();

    // then
    assertEquals(List.of("x", 4), List.of(error.elementId(), error.line()));
  }

  @Test
  void shouldCompensateAfterANonInterruptingCompensationEvent() {
    // given
    Resource model =
        around(
            """
            <task id='x'/><endEvent id='e'><compensateEventDefinition/></endEvent>%s
            <boundaryEvent id='b' attachedToRef='x' cancelActivity='false'><compensateEventDefinition/></boundaryEvent>
            <serviceTask id='undo' c:class='Undo' isForCompensation='true'/>"""
                .formatted(flows("x", "e")));
    String associated =
        text(model)
            .replace(
                "</process>",
                "<association id='a' sourceRef='b' targetRef='undo' associationDirection='One'/></process>");

    // when
    Run run = new Run(Models.file("p.bpmn", associated)).start("{}");

    // then
    assertEquals(1, run.jobs("Undo").size());
  }

  @Test
  void shouldWaitAtAnEventBasedGatewayWithOneEvent() {
    // given
    Resource model =
        around(
            """
            <eventBasedGateway id='x'/><intermediateCatchEvent id='late'>
              <timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition></intermediateCatchEvent>"""
                + flows("x", "late"));
    Run run = new Run(model).start("{'n': 1}");
    assertEquals(List.of("start"), run.passed());

    // when
    run.pass(Duration.ofHours(1));

    // then
    assertEquals(List.of("start", "x", "late", "p"), run.passed());
  }

  @ParameterizedTest
  @CsvSource({"R10/PT5S, 5000, 1", "R/PT5S, 5000, 1", "PT0M, 1, 0"})
  void shouldStartOnceAfterADuration(String duration, long dueInMs, int reviews) {
    // given
    Run run =
        new Run(
            Models.process(
                "<startEvent id='t'><timerEventDefinition><timeDuration>%s</timeDuration></timerEventDefinition></startEvent>"
                    .formatted(duration)));

    // when
    run.pass(Duration.ofMillis(dueInMs - 1));
    List<String> before = run.passed();
    run.pass(Duration.ofMinutes(5));

    // then
    assertEquals(List.of(), before);
    assertEquals(1, Collections.frequency(run.passed(), "t"));
    assertEquals(reviews, findings(run.conversions.getFirst(), REVIEW).size());
  }

  @ParameterizedTest
  @CsvSource({"{}, 7", "{\"limit\": 9}, 9"})
  void shouldRunAnInputScriptThatSetsAConstant(String result, String expected) {
    // given
    Run run = new Run(withInputScript("execution.setVariable('limit', 7);")).start("{}");

    // when
    var seen = run.work("check", result).variables();

    // then
    assertEquals(7, Run.json(seen.text()).path("limit").asInt());
    assertEquals(expected, run.variable("limit"));
    assertEquals(List.of(), findings(run.conversions.getFirst(), HANDWORK));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"\"a $b\"", "other", "010", "1); more(2"})
  void shouldLeaveOtherInputScriptsToTheUser(String value) {
    Run run = new Run(withInputScript("execution.setVariable('limit', %s)".formatted(value)));

    assertEquals(1, findings(run.conversions.getFirst(), HANDWORK).size());
  }

  private static Resource withInputScript(String script) {
    return around(
        """
        <serviceTask id='x' c:type='external' c:topic='check'><extensionElements><c:inputOutput>
          <c:inputParameter name='unused'>
            <c:script scriptFormat='groovy'>%s</c:script>
          </c:inputParameter>
        </c:inputOutput></extensionElements></serviceTask>"""
            .formatted(script));
  }

  @Test
  void shouldWaitOnceForADurationThatIsWrittenAsACycle() {
    // given
    Resource model =
        around(
            """
            <userTask id='x'/><boundaryEvent id='b' attachedToRef='x' cancelActivity='false'>
              <timerEventDefinition><timeDuration>R3/PT1H</timeDuration></timerEventDefinition></boundaryEvent>""");
    Run run = new Run(model).start("{}");

    // when
    run.pass(Duration.ofDays(1));

    // then
    assertEquals(1, Collections.frequency(run.passed(), "b"));
  }

  @Test
  void shouldDrawTheEventThatTakesTheListenersOfAFlow() {
    // given
    String diagram =
        """
        <BPMNDiagram xmlns='http://www.omg.org/spec/BPMN/20100524/DI' xmlns:di='http://www.omg.org/spec/DD/20100524/DI'><BPMNPlane bpmnElement='p'>
        <BPMNEdge bpmnElement='f'><di:waypoint x='100' y='50'/><di:waypoint x='300' y='50'/></BPMNEdge></BPMNPlane></BPMNDiagram>""";
    Resource model =
        around(
            diagram,
            """
            <parallelGateway id='x'/><endEvent id='e'><incoming>f</incoming></endEvent>
            <sequenceFlow id='f' sourceRef='x' targetRef='e'><extensionElements><c:executionListener class='Audit'/></extensionElements></sequenceFlow>"""
                + flows("x", "e"));

    // when
    Conversion conversion = new Converter(STARTER, Models::refusalOf).convert(model);

    // then
    String result = text(conversion.resource());
    assertFalse(conversion.has(HANDWORK), conversion.findings()::toString);
    assertTrue(result.contains("<incoming>f_take_flow</incoming>"), result);
    assertTrue(result.contains("x=\"182\" y=\"32\" width=\"36\""), result);
    assertTrue(result.contains("key=\"flow\" value=\"f\""), result);
  }

  @Test
  void shouldLeaveTheInitiatorToTheStarter() {
    // given
    Resource model =
        Models.process(
            "<startEvent id='s' c:initiator='user'/><serviceTask id='x' c:expression='[${user}]' c:resultVariable='seen'/>"
                + flows("s", "x"));

    // when
    Run run = new Run(STARTER, model);

    // then
    assertFalse(run.conversions.getFirst().has(HANDWORK));
    assertEquals("'[Ada]'", run.start("{'user': 'Ada'}").variable("seen"));
    assertEquals("'[]'", run.start("{}").variable("seen"));
  }
}
