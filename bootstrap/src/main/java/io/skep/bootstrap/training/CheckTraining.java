package io.skep.bootstrap.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Runs `skep check`, so that the JVM's cache has its classes.
final class CheckTraining {
  /// It has common elements and expressions, and a fault of most kinds that `check` finds.
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="training"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
          xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI"
          xmlns:dc="http://www.omg.org/spec/DD/20100524/DC">
        <error id="late" errorCode="late"/>
        <message id="paid" name="paid">
          <extensionElements><zeebe:subscription correlationKey="=order.id"/></extensionElements>
        </message>
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="a" sourceRef="start" targetRef="choice"/>
          <exclusiveGateway id="choice"/>
          <sequenceFlow id="b" sourceRef="choice" targetRef="pack">
            <conditionExpression>=amount &gt; 100 and not(amount = 200)</conditionExpression>
          </sequenceFlow>
          <sequenceFlow id="c" sourceRef="choice" targetRef="approve">
            <conditionExpression>=if amuont = "a" then summ([1, 2]) &gt; 1 else true</conditionExpression>
          </sequenceFlow>
          <serviceTask id="pack">
            <extensionElements>
              <zeebe:taskDefinition type="pack"/>
              <zeebe:ioMapping>
                <zeebe:input source="={all: for i in items[price &gt; 1] return i.id}" target="ids"/>
                <zeebe:output source="=result" target="parcel"/>
              </zeebe:ioMapping>
              <zeebe:taskHeaders><zeebe:header key="size" value="small"/></zeebe:taskHeaders>
            </extensionElements>
            <multiInstanceLoopCharacteristics>
              <extensionElements><zeebe:loopCharacteristics inputCollection="=items"/></extensionElements>
            </multiInstanceLoopCharacteristics>
          </serviceTask>
          <boundaryEvent id="timeout" attachedToRef="pack">
            <timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition>
          </boundaryEvent>
          <sequenceFlow id="d" sourceRef="timeout" targetRef="failed"/>
          <endEvent id="failed"><errorEventDefinition errorRef="late"/></endEvent>
          <userTask id="approve">
            <extensionElements><zeebe:userTask/><zeebe:formDefinition formId="approval"/></extensionElements>
          </userTask>
          <sequenceFlow id="e" sourceRef="approve" targetRef="payment"/>
          <receiveTask id="payment" messageRef="paid"/>
          <sequenceFlow id="f" sourceRef="payment" targetRef="join"/>
          <sequenceFlow id="g" sourceRef="pack" targetRef="join"/>
          <parallelGateway id="join"/>
        </process>
        <di:BPMNDiagram>
          <di:BPMNPlane bpmnElement="order">
            <di:BPMNShape bpmnElement="start"><dc:Bounds x="0" y="0" width="36" height="36"/></di:BPMNShape>
          </di:BPMNPlane>
        </di:BPMNDiagram>
      </definitions>
      """;

  private CheckTraining() {}

  /// @param terminal runs a command line
  static void run(Consumer<List<String>> terminal) throws IOException {
    Path model = Files.writeString(Files.createTempFile("order", ".bpmn"), MODEL);
    try {
      terminal.accept(List.of("check", model.toString()));
      terminal.accept(List.of("check", model.toString(), "--format", "sarif"));
    } finally {
      Files.delete(model);
    }
  }
}
