package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.after;
import static io.skep.adapter.bpmn.model.Files.element;
import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.process;
import static io.skep.adapter.bpmn.model.Files.withElements;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionReaderTest {
  private static final String DEFINITION =
      "<bpmn:conditionalEventDefinition id='%s'>%s<bpmn:condition xsi:type='bpmn:tFormalExpression'>%s</bpmn:condition></bpmn:conditionalEventDefinition>";

  private static String filter(String events) {
    return "<bpmn:extensionElements><zeebe:conditionalFilter variableEvents='%s' /></bpmn:extensionElements>"
        .formatted(events);
  }

  private static byte[] waitingFor(String filter, String condition) {
    return after(
        "<bpmn:intermediateCatchEvent id='next'>%s</bpmn:intermediateCatchEvent>"
            .formatted(DEFINITION.formatted("d", filter, condition)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "=amount &gt; 1000 | amount",
        "=order.total &gt; limit and not(paid) | limit,order,paid",
        "=count(items[price &gt; 1]) &gt; 2 | items,price",
        "=true | ",
      })
  void shouldFindTheVariablesThatAConditionNames(String condition, String names) {
    // when
    var caught = element(process(waitingFor("", condition)), "next", IntermediateCatchEvent.class);

    // then
    var definition = (ConditionDefinition) caught.event();
    assertEquals(names == null ? List.of() : List.of(names.split(",")), definition.variables());
    assertTrue(definition.onCreate());
    assertTrue(definition.onUpdate());
  }

  @Test
  void shouldReadWhichChangesCount() {
    // when
    var file = waitingFor(filter("update"), "=x");

    // then
    var caught = element(process(file), "next", IntermediateCatchEvent.class);
    assertFalse(((ConditionDefinition) caught.event()).onCreate());
    assertTrue(((ConditionDefinition) caught.event()).onUpdate());
  }

  @Test
  void shouldReadStartEvents() {
    // when
    var model =
        process(
            withElements(
                "<bpmn:startEvent id='start'>%s</bpmn:startEvent>"
                    .formatted(DEFINITION.formatted("d", "", "=x"))));

    // then
    var start = element(model, "start", ConditionStartEvent.class);
    assertEquals(List.of(start.index()), model.triggeredStarts());
  }

  @Test
  void shouldRefuseWhatIsNoConditionOrTwice() {
    assertTrue(
        problems(waitingFor("", "x")).contains("Expected expression but found static value"));
    assertTrue(problems(waitingFor(filter("delete"), "=x")).contains("'delete' is not valid"));
    assertTrue(
        problems(
                withElements(
                    "<bpmn:startEvent id='a'>%s</bpmn:startEvent><bpmn:startEvent id='b'>%s</bpmn:startEvent>"
                        .formatted(
                            DEFINITION.formatted("d", "", "=x"),
                            DEFINITION.formatted("e", "", "=x"))))
            .startsWith(
                "- Element: b\n    - ERROR: Expected each start event to have a condition"));
  }
}
