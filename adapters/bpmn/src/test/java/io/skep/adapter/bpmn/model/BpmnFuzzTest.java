package io.skep.adapter.bpmn.model;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.FuzzTarget;
import io.skep.domain.expression.ProcessReader.Unreadable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// A BPMN file is read, or refused with its problems.
final class BpmnFuzzTest extends FuzzTarget {
  private static final String JOB =
      "<bpmn:extensionElements><zeebe:taskDefinition type='t' retries='=1'/></bpmn:extensionElements>";

  private final XmlEdits edits = new XmlEdits(models());

  @Override
  protected List<byte[]> seeds() {
    var seeds = new ArrayList<>(models());
    for (byte model = 0; model < models().size(); model++)
      seeds.add(new byte[] {model, 7, 3, 0, 0});
    return seeds;
  }

  private static List<byte[]> models() {
    return List.of(
        Files.after(
            """
            <bpmn:serviceTask id="next"><bpmn:extensionElements><zeebe:taskDefinition type="t"/>
            <zeebe:ioMapping><zeebe:input source="=a.b[1]" target="c.d"/><zeebe:output source="={x:1}" target="e"/></zeebe:ioMapping>
            <zeebe:taskHeaders><zeebe:header key="k" value="v"/></zeebe:taskHeaders>
            <zeebe:executionListeners><zeebe:executionListener eventType="end" type="l"/></zeebe:executionListeners>
            </bpmn:extensionElements><bpmn:multiInstanceLoopCharacteristics isSequential="true"><bpmn:extensionElements>
            <zeebe:loopCharacteristics inputCollection="=l" inputElement="i" outputCollection="o" outputElement="=i"/>
            </bpmn:extensionElements></bpmn:multiInstanceLoopCharacteristics></bpmn:serviceTask>
            <bpmn:boundaryEvent id="b" attachedToRef="next" cancelActivity="false"><bpmn:timerEventDefinition>
            <bpmn:timeCycle>R3/PT1H</bpmn:timeCycle></bpmn:timerEventDefinition></bpmn:boundaryEvent>"""),
        Files.after(
            """
            <bpmn:inclusiveGateway id="next" default="g"><bpmn:outgoing>g</bpmn:outgoing><bpmn:outgoing>h</bpmn:outgoing></bpmn:inclusiveGateway>
            <bpmn:sequenceFlow id="g" sourceRef="next" targetRef="a"/>
            <bpmn:sequenceFlow id="h" sourceRef="next" targetRef="b"><bpmn:conditionExpression>=x &gt; 1</bpmn:conditionExpression></bpmn:sequenceFlow>
            <bpmn:intermediateThrowEvent id="a"><bpmn:linkEventDefinition name="l"/></bpmn:intermediateThrowEvent>
            <bpmn:intermediateCatchEvent id="c"><bpmn:linkEventDefinition name="l"/></bpmn:intermediateCatchEvent>
            <bpmn:endEvent id="b"><bpmn:terminateEventDefinition/></bpmn:endEvent>"""),
        Files.after(
            """
            <bpmn:userTask id="next"><bpmn:extensionElements><zeebe:userTask/><zeebe:formDefinition formId="f" bindingType="versionTag" versionTag="v"/>
            <zeebe:assignmentDefinition assignee="a" candidateGroups="g,h"/><zeebe:priorityDefinition priority="7"/>
            <zeebe:taskSchedule dueDate="2026-01-01T00:00:00Z"/><zeebe:taskListeners><zeebe:taskListener eventType="completing" type="l"/></zeebe:taskListeners>
            </bpmn:extensionElements></bpmn:userTask>
            <bpmn:boundaryEvent id="b" attachedToRef="next"><bpmn:compensateEventDefinition/></bpmn:boundaryEvent>
            <bpmn:serviceTask id="undo" isForCompensation="true">%s</bpmn:serviceTask>
            <bpmn:endEvent id="e"><bpmn:compensateEventDefinition activityRef="next"/></bpmn:endEvent>
            <bpmn:sequenceFlow id="g" sourceRef="next" targetRef="e"/>
            <bpmn:association id="s" sourceRef="b" targetRef="undo"/>"""
                .formatted(JOB)),
        Files.after(
            """
            <bpmn:adHocSubProcess id="next"><bpmn:extensionElements><zeebe:adHoc activeElementsCollection='=["a"]'/></bpmn:extensionElements>
            <bpmn:scriptTask id="a"><bpmn:extensionElements><zeebe:script expression="=for i in l return i" resultVariable="r"/></bpmn:extensionElements></bpmn:scriptTask>
            <bpmn:callActivity id="c"><bpmn:extensionElements><zeebe:calledElement processId="p" propagateAllChildVariables="false"/></bpmn:extensionElements></bpmn:callActivity>
            <bpmn:businessRuleTask id="d"><bpmn:extensionElements><zeebe:calledDecision decisionId="d" resultVariable="r"/></bpmn:extensionElements></bpmn:businessRuleTask>
            <bpmn:completionCondition>=done</bpmn:completionCondition></bpmn:adHocSubProcess>"""),
        Files.withProcesses(
            """
            <bpmn:message id="m" name="m"><bpmn:extensionElements><zeebe:subscription correlationKey="=k"/></bpmn:extensionElements></bpmn:message>
            <bpmn:signal id="s" name="s"/><bpmn:error id="e" errorCode="E"/><bpmn:escalation id="x" escalationCode="X"/>
            <bpmn:process id="p" isExecutable="true">
            <bpmn:startEvent id="a"><bpmn:signalEventDefinition signalRef="s"/></bpmn:startEvent>
            <bpmn:sequenceFlow id="f" sourceRef="a" targetRef="b"/><bpmn:receiveTask id="b" messageRef="m"/>
            <bpmn:subProcess id="c" triggeredByEvent="true">
            <bpmn:startEvent id="d"><bpmn:errorEventDefinition errorRef="e"/></bpmn:startEvent>
            <bpmn:sequenceFlow id="g" sourceRef="d" targetRef="h"/>
            <bpmn:endEvent id="h"><bpmn:escalationEventDefinition escalationRef="x"/></bpmn:endEvent></bpmn:subProcess>
            <bpmn:boundaryEvent id="i" attachedToRef="b"><bpmn:conditionalEventDefinition><bpmn:condition>=x</bpmn:condition></bpmn:conditionalEventDefinition></bpmn:boundaryEvent>
            </bpmn:process>"""));
  }

  /// @param input a file, or edits of one of the models
  @Override
  protected void check(byte[] input) throws Exception {
    boolean isFile = input.length == 0 || input[0] == '<';
    byte[] file = isFile ? input : edits.apply(ByteBuffer.wrap(input));
    if (BpmnFile.read(file) instanceof Unreadable(String problems, _))
      assertFalse(problems.isBlank());
  }
}
