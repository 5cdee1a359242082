package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.after;
import static io.skep.adapter.bpmn.model.Files.built;
import static io.skep.adapter.bpmn.model.Files.element;
import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.EscalationThrowEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.event.TerminateEndEvent;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.expression.StaticText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThrowEventReaderTest {
  @Test
  void shouldReadErrors() {
    // when
    var model =
        process(
            built(
                start ->
                    start
                        .subProcess("sub")
                        .embeddedSubProcess()
                        .startEvent()
                        .endEvent("fail", e -> e.errorExpression("code"))
                        .subProcessDone()
                        .boundaryEvent("this", b -> b.error("NO_STOCK"))
                        .endEvent()
                        .moveToActivity("sub")
                        .boundaryEvent("any", b -> b.error())
                        .endEvent()
                        .moveToActivity("sub")
                        .endEvent()
                        .done()));

    // then
    assertEquals("code", element(model, "fail", ErrorEndEvent.class).code().text());
    var one = element(model, "this", BoundaryEvent.class);
    assertEquals(new ErrorDefinition("NO_STOCK"), one.event());
    assertTrue(one.interrupting());
    assertEquals(new ErrorDefinition(""), element(model, "any", BoundaryEvent.class).event());
  }

  @Test
  void shouldReadEscalations() {
    // when
    var model =
        process(
            built(
                start ->
                    start
                        .subProcess("sub")
                        .embeddedSubProcess()
                        .startEvent()
                        .intermediateThrowEvent("escalate", t -> t.escalation("LATE"))
                        .endEvent("end", e -> e.escalation("LATER"))
                        .subProcessDone()
                        .boundaryEvent("seen", b -> b.escalation("LATE").cancelActivity(false))
                        .endEvent()
                        .moveToActivity("sub")
                        .endEvent()
                        .done()));

    // then
    var thrown = element(model, "escalate", EscalationThrowEvent.class);
    assertEquals("LATE", assertInstanceOf(StaticText.class, thrown.code()).text());
    assertEquals("LATER", element(model, "end", EscalationThrowEvent.class).code().text());
    var seen = element(model, "seen", BoundaryEvent.class);
    assertEquals(new EscalationDefinition("LATE"), seen.event());
    assertFalse(seen.interrupting());
  }

  @Test
  void shouldReadWhereLinksLead() {
    // when
    var model =
        process(
            after(
                """
                <bpmn:intermediateThrowEvent id="next"><bpmn:linkEventDefinition id="a" name="L" />
                </bpmn:intermediateThrowEvent>
                <bpmn:intermediateCatchEvent id="land"><bpmn:linkEventDefinition id="b" name="L" />
                </bpmn:intermediateCatchEvent>
                """));

    // then
    var land = element(model, "land", PassThrough.class);
    assertEquals(land.index(), element(model, "next", LinkThrowEvent.class).target());
  }

  @Test
  void shouldReadTerminateEndEvents() {
    // when
    var model = process(built(start -> start.endEvent("kill").terminate().done()));

    // then
    element(model, "kill", TerminateEndEvent.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "L | M | next | Expected a link catch event with the name 'L' in the same process or sub-process, but there is none",
        "L | L | land | Expected one link catch event with the name 'L' in the same process or sub-process, but there are several",
      })
  void shouldRefuseLinksThatLeadNowhereOrAnywhere(
      String thrown, String caught, String element, String problem) {
    // when
    var problems =
        problems(
            after(
                """
                <bpmn:intermediateThrowEvent id="next"><bpmn:linkEventDefinition id="a" name="%s" />
                </bpmn:intermediateThrowEvent>
                <bpmn:intermediateCatchEvent id="first"><bpmn:linkEventDefinition id="b" name="%s" />
                </bpmn:intermediateCatchEvent>
                <bpmn:intermediateCatchEvent id="land"><bpmn:linkEventDefinition id="c" name="%s" />
                </bpmn:intermediateCatchEvent>
                """
                    .formatted(thrown, caught, thrown.equals(caught) ? caught : "N")));

    // then
    assertTrue(
        problems.contains("- Element: %s\n    - ERROR: %s\n".formatted(element, problem)),
        problems);
  }

  @Test
  void shouldRefuseLinksThatGoInCircles() {
    // when
    var problems =
        problems(
            after(
                """
                <bpmn:exclusiveGateway id="next" />
                <bpmn:sequenceFlow id="g" sourceRef="next" targetRef="jump" />
                <bpmn:intermediateThrowEvent id="jump"><bpmn:linkEventDefinition id="a" name="L" />
                </bpmn:intermediateThrowEvent>
                <bpmn:intermediateCatchEvent id="land"><bpmn:linkEventDefinition id="b" name="L" />
                </bpmn:intermediateCatchEvent>
                <bpmn:sequenceFlow id="h" sourceRef="land" targetRef="next" />
                """));

    // then
    assertTrue(problems.contains("straight-through processing loop: next > jump > land > next"));
  }
}
