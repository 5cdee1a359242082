package io.skep.adapter.bpmn.description;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Box;
import io.skep.domain.expression.ModelDescription.Element;
import io.skep.domain.expression.ModelDescription.Figure;
import io.skep.domain.expression.ModelDescription.Forms;
import io.skep.domain.expression.ModelDescription.Input;
import io.skep.domain.expression.ModelDescription.StaticNames;
import io.skep.domain.expression.ModelDescription.Trigger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DescriptionScanTest {
  private static final String MODEL =
      """
      <?xml version="1.0" encoding="ISO-8859-1"?>
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:o="urn:other"
          xmlns:z="http://camunda.org/schema/zeebe/1.0" xmlns:di="urn:di">
        <process id="order" name="Order">
          <extensionElements>
            <z:userTaskForm id="one">{"a": "1 &lt; 2"}</z:userTaskForm>
            <z:userTaskForm id="two"><![CDATA[{"b": "<i>"}]]></z:userTaskForm>
          </extensionElements>
          <startEvent id="start" name=""><extensionElements><z:formDefinition formId="entry"/></extensionElements></startEvent>
          <startEvent id="ordered">
            <extensionElements><z:properties><z:property name="inbound.type" value="hook"/></z:properties></extensionElements>
            <messageEventDefinition/>
          </startEvent>
          <sequenceFlow id="f1" sourceRef="start" targetRef="check"/>
          <sequenceFlow id="f2" sourceRef="ordered" targetRef="check"/>
          <userTask id="check" name="Prüfen">
            <documentation id="first"> a &lt; b <o:em>now</o:em>. </documentation>
            <documentation/>
            <documentation>Then sign.</documentation>
            <extensionElements>
              <z:formDefinition formKey="camunda-forms:bpmn:one"/>
              <z:ioMapping><z:input o:target="other" target="a.b" source="=1"/></z:ioMapping>
              <o:input target="foreign"/>
              <z:taskDefinition type="=computed"/>
              <z:executionListeners><z:executionListener type="audit"/></z:executionListeners>
            </extensionElements>
            <multiInstanceLoopCharacteristics id="loop">
              <documentation>Of the loop</documentation>
              <extensionElements><z:loopCharacteristics inputElement="item"/></extensionElements>
            </multiInstanceLoopCharacteristics>
          </userTask>
          <boundaryEvent id="stopped" attachedToRef="check"><signalEventDefinition signalRef="s"/></boundaryEvent>
          <subProcess id="watch" triggeredByEvent="true">
            <startEvent id="large" isInterrupting="false">
              <extensionElements><z:formDefinition formId="inner"/></extensionElements>
              <conditionalEventDefinition><condition> =n > 1 </condition></conditionalEventDefinition>
            </startEvent>
          </subProcess>
          <textAnnotation id="note"><text>A note</text></textAnnotation>
        </process>
        <message id="m" name="paid"/>
        <signal id="s" name="stop"/>
        <di:BPMNPlane>
          <di:BPMNShape bpmnElement="watch" isExpanded="true">
            <di:Bounds x="1" y="2" width="3" height="4"/><di:BPMNLabel><di:Bounds x="5"/></di:BPMNLabel>
          </di:BPMNShape>
          <di:BPMNEdge bpmnElement="f1"><di:waypoint x="6" y="7"/></di:BPMNEdge>
        </di:BPMNPlane>
      </definitions>
      """;

  private final ModelDescription model = DescriptionScan.of(MODEL.getBytes(ISO_8859_1));

  @Test
  void shouldDescribeElements() {
    assertEquals(
        Map.of("order", "Order", "check", "Prüfen", "m", "paid", "s", "stop"), model.names());
    assertEquals(
        new Element("large", "startEvent", "", "order", "watch", "conditional", true),
        model.element("large"));
    assertEquals("A note", model.element("note").label());
    assertEquals("", model.element("s").processId());
    assertEquals(Map.of("ordered", Map.of("inbound.type", "hook")), model.properties());
    assertEquals(
        new StaticNames(Set.of("audit"), Set.of("paid"), Set.of("stop")), model.staticNames());
  }

  @Test
  void shouldDescribeATextLikeItsFileDespiteAByteOrderMark() {
    assertEquals(model, DescriptionScan.of("\uFEFF" + MODEL));
  }

  @Test
  void shouldAssignDocumentationToItsOwnElement() {
    assertEquals(
        Map.of("check", "a < b now.\n\nThen sign.", "loop", "Of the loop"), model.documentation());
  }

  @Test
  void shouldFindForms() {
    assertEquals(
        new Forms(
            Map.of("order", "entry"),
            Map.of("check", "camunda-forms:bpmn:one"),
            Map.of("one", "{\"a\": \"1 < 2\"}", "two", "{\"b\": \"<i>\"}"),
            Set.of("entry", "inner")),
        model.forms());
  }

  @Test
  void shouldFindOnlyTheInputsThatTheEngineReads() {
    assertEquals(
        Map.of("check", List.of(new Input("a.b", "=1", false), new Input("item", "", true))),
        model.inputs());
  }

  @Test
  void shouldFindStartEventsAndWhatFollowsTheirTriggers() {
    assertEquals(List.of("start", "ordered"), model.startEvents("order"));
    assertEquals(List.of("check"), model.behindTrigger("ordered"));
    assertEquals(List.of(), model.behindTrigger("start"));
  }

  @Test
  void shouldFindBoundaryEventsAndEventSubProcesses() {
    assertEquals(
        List.of(
            new Trigger("stopped", "order", "check", "", true, List.of("stop"), List.of()),
            new Trigger("large", "order", "order", "watch", false, List.of(), List.of("=n > 1"))),
        model.triggers());
  }

  @Test
  void shouldReadTheLayout() {
    var shape = new Figure("watch", true, List.of(), new Box(1, 2, 3, 4), new Box(5, 0, 0, 0));
    var edge = new Figure("f1", false, List.of(new Box(6, 7, 0, 0)), null, null);

    assertEquals(List.of(List.of(shape, edge)), model.planes());
  }

  @Test
  void shouldLeaveOutOnlyTheLayoutIfItIsUnreadable() {
    ModelDescription broken = DescriptionScan.of(MODEL.replace("x=\"6\"", "x=\"INF\""));

    assertEquals(List.of(), broken.planes());
    assertEquals(model.elements(), broken.requireComplete().elements());
  }

  @Test
  void shouldKeepWhatPrecedesASyntaxError() {
    ModelDescription cut = DescriptionScan.of(MODEL.substring(0, MODEL.indexOf("<userTask ")));

    assertEquals(Map.of("order", "Order"), cut.names());
    assertThrows(IllegalStateException.class, cut::requireComplete);
  }

  @Test
  void shouldUseTheLimitsOfADeploymentInsteadOfTheJdks() {
    var attributes = new StringBuilder();
    for (int i = 0; i < 300; i++) attributes.append(" a").append(i).append("=''");
    String xml = "<a%s>%s<b id='b' name='B'/></a>".formatted(attributes, "&lt;".repeat(110_000));

    assertEquals(Map.of("b", "B"), DescriptionScan.of(xml.getBytes(UTF_8)).names());
  }
}
