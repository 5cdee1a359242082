package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.built;
import static io.skep.adapter.bpmn.model.Files.element;
import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.process;
import static io.skep.adapter.bpmn.model.Files.withElements;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.task.JobTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompensationReaderTest {
  @Test
  void shouldReadWhatUndoesAnActivity() {
    // when
    var model =
        process(
            built(
                start ->
                    start
                        .serviceTask("book", t -> t.zeebeJobType("book"))
                        .boundaryEvent(
                            "undo",
                            b ->
                                b.compensation(
                                    h -> h.serviceTask("cancel", t -> t.zeebeJobType("cancel"))))
                        .moveToActivity("book")
                        .intermediateThrowEvent(
                            "one", t -> t.compensateEventDefinition().activityRef("book"))
                        .endEvent(
                            "all",
                            e -> e.compensateEventDefinition().compensateEventDefinitionDone())
                        .done()));

    // then
    var handler = element(model, "cancel", JobTask.class);
    var undo = element(model, "undo", BoundaryEvent.class);
    assertFalse(undo.interrupting());
    assertEquals(new CompensationDefinition(handler.index()), undo.event());
    var book = element(model, "book", JobTask.class);
    assertEquals(book.index(), element(model, "one", CompensationThrowEvent.class).activity());
    assertEquals(
        CompensationThrowEvent.ALL, element(model, "all", CompensationThrowEvent.class).activity());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "<bpmn:association id='a' sourceRef='undo' targetRef='cancel' /> | nowhere | The referenced compensation activity 'nowhere' doesn't exist",
        "<bpmn:textAnnotation id='t' /> | book | Compensation boundary events must have a compensation association",
      })
  void shouldRefuseWhatLeadsNowhere(String artifact, String activity, String problem) {
    // when
    var problems =
        problems(
            withElements(
                """
                <bpmn:startEvent id="start" />
                <bpmn:sequenceFlow id="f" sourceRef="start" targetRef="book" />
                <bpmn:task id="book" />
                <bpmn:boundaryEvent id="undo" attachedToRef="book"><bpmn:compensateEventDefinition id="c" />
                </bpmn:boundaryEvent>
                <bpmn:task id="cancel" isForCompensation="true" />
                <bpmn:sequenceFlow id="g" sourceRef="book" targetRef="end" />
                <bpmn:endEvent id="end"><bpmn:compensateEventDefinition id="d" activityRef="%s" /></bpmn:endEvent>
                %s
                """
                    .formatted(activity, artifact)));

    // then
    assertTrue(problems.contains(problem), problems);
  }
}
