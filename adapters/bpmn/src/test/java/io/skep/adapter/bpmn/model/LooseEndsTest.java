package io.skep.adapter.bpmn.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.expression.ProcessReader.Readable;
import org.junit.jupiter.api.Test;

/// Files that the schema takes and the model library fails at.
class LooseEndsTest {

  /// The first version deployed such files, so they stay readable.
  @Test
  void shouldObjectToAnExtensionElementWithoutANamespace() {
    byte[] file =
        Files.after(
            """
            <bpmn:serviceTask id="next"><bpmn:extensionElements><zeebe:taskDefinition type="t"/>
            <zeebe:taskHeaders><header key="k" value="v"/></zeebe:taskHeaders>
            </bpmn:extensionElements></bpmn:serviceTask>""");

    var objections = assertInstanceOf(Readable.class, BpmnFile.read(file)).objections();

    assertEquals(1, objections.size());
    assertEquals(2, objections.getFirst().sinceLogic());
    assertTrue(objections.getFirst().text().contains("such as zeebe:header"));
  }

  @Test
  void shouldNameAnAssociationThatLeadsNowhere() {
    byte[] file =
        Files.after(
            """
            <bpmn:task id="next"/><bpmn:task id="undo" isForCompensation="true"/>
            <bpmn:boundaryEvent id="b" attachedToRef="next"><bpmn:compensateEventDefinition/></bpmn:boundaryEvent>
            <bpmn:association id="loose" sourceRef="gone" targetRef="undo"/>""");

    String problems = Files.problems(file);

    assertTrue(problems.contains("loose") && problems.contains("'gone'"), problems);
  }
}
