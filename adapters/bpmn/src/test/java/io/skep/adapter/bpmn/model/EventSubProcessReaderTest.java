package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.element;
import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.process;
import static io.skep.adapter.bpmn.model.Files.withElements;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.model.ElementType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventSubProcessReaderTest {
  private static final String HANDLER =
      """
      <bpmn:subProcess id="%s" triggeredByEvent="true">
        <bpmn:startEvent id="%s-start" isInterrupting="%s">%s</bpmn:startEvent>
      </bpmn:subProcess>
      """;

  @Test
  void shouldReadThemWithTheScopeTheyLieIn() {
    // when
    var model =
        process(
            withElements(
                HANDLER.formatted(
                        "outer",
                        "outer",
                        false,
                        "<bpmn:timerEventDefinition id='t'><bpmn:timeCycle>R/PT1H</bpmn:timeCycle></bpmn:timerEventDefinition>")
                    + "<bpmn:startEvent id='start' /><bpmn:subProcess id='sub'><bpmn:startEvent id='inner' />"
                    + HANDLER.formatted(
                        "handler", "handler", true, "<bpmn:errorEventDefinition id='e' />")
                    + "</bpmn:subProcess>"));

    // then
    var beside = element(model, "outer-start", HandlerStartEvent.class);
    assertFalse(beside.interrupting());
    assertEquals(List.of(beside.index()), model.root().handlers());
    var inside = element(model, "handler-start", HandlerStartEvent.class);
    assertTrue(inside.interrupting());
    assertEquals(new ErrorDefinition(""), inside.event());
    assertEquals(List.of(inside.index()), element(model, "sub", SubProcess.class).handlers());
    var handler = element(model, "handler", EventSubProcess.class);
    assertEquals(ElementType.EVENT_SUB_PROCESS, handler.type());
    assertEquals(inside.index(), handler.startEvent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<bpmn:linkEventDefinition id='l' name='x' />"})
  void shouldRefuseThoseThatStartWithoutAnEvent(String definition) {
    // when
    var problems =
        problems(
            withElements(
                "<bpmn:startEvent id='start' />"
                    + HANDLER.formatted("handler", "handler", true, definition)));

    // then
    assertTrue(problems.startsWith("- Element: handler"), problems);
  }
}
