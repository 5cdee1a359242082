package io.skep.adapter.bpmn.description;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ModelDrawingTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:x="urn:x"
          xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC">
        <!-- secret -->
        <message id="m" name="=secret"/>
        <error id="e" errorCode="secret"/>
        <process id="p">
          <startEvent id="start"><timerEventDefinition><timeCycle>secret</timeCycle></timerEventDefinition></startEvent>
          <scriptTask id="a" name="Tom &amp; Jerry" x:name="secret">
            <documentation>secret</documentation>
            <extensionElements><x:header value="secret"><text>secret</text></x:header></extensionElements>
            <script><![CDATA[secret]]></script>
          </scriptTask>
          <callActivity id="b" calledElement="secret" x:modelerTemplateIcon="https://secret"/>
          <serviceTask id="c" x:modelerTemplateIcon="data:image/png;base64,AA"/>
          <sequenceFlow id="f" sourceRef="a" targetRef="b"><conditionExpression>=secret</conditionExpression></sequenceFlow>
          <textAnnotation id="n"><text>a &lt; b</text></textAnnotation>
        </process>
        <di:BPMNDiagram><di:BPMNPlane bpmnElement="p">
          <di:BPMNShape bpmnElement="a"><dc:Bounds x="1" y="2" width="3" height="4"/></di:BPMNShape>
        </di:BPMNPlane></di:BPMNDiagram>
      </definitions>
      """;

  @Test
  void shouldLeaveOutWhatTheDiagramDoesNotShow() {
    String drawing = ModelDrawing.of(MODEL);

    assertFalse(drawing.contains("secret"), drawing);
  }

  @Test
  void shouldKeepShapesAndLabels() {
    String drawing = ModelDrawing.of(MODEL);

    for (String part :
        List.of(
            "<scriptTask id=\"a\" name=\"Tom &amp; Jerry\">",
            "<timerEventDefinition>",
            "x:modelerTemplateIcon=\"data:image/png;base64,AA\"",
            "sourceRef=\"a\" targetRef=\"b\"><conditionExpression>",
            "<text>a &lt; b</text>",
            "<dc:Bounds x=\"1\" y=\"2\" width=\"3\" height=\"4\">"))
      assertTrue(drawing.contains(part), () -> part + " in " + drawing);
    assertEquals(List.of("start"), DescriptionScan.of(drawing).startEvents("p"));
  }
}
