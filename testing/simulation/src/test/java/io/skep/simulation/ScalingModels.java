package io.skep.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.bpmn.model.BpmnFile;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;

/// The processes of the scaling simulation. Each message has the name of the process that it is
/// for.
final class ScalingModels {
  /// Waits for one message after the other, with a new subscription for each.
  static final String LOOP = "loop";

  /// Takes all messages with one subscription that stays open.
  static final String LISTENER = "listener";

  /// Each message starts an instance, which blocks its correlation key for a moment.
  static final String STARTER = "starter";

  /// Is created with a business ID, and runs for two seconds.
  static final String ORDER = "order";

  private static final String XML =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="scaling" targetNamespace="skep">
        <message id="toLoop" name="loop">
          <extensionElements><zeebe:subscription correlationKey="=key"/></extensionElements>
        </message>
        <message id="toListener" name="listener">
          <extensionElements><zeebe:subscription correlationKey="=key"/></extensionElements>
        </message>
        <message id="toStarter" name="starter"/>
        <process id="loop" isExecutable="true">
          <startEvent id="a1"/>
          <sequenceFlow id="a2" sourceRef="a1" targetRef="a3"/>
          <intermediateCatchEvent id="a3"><messageEventDefinition messageRef="toLoop"/></intermediateCatchEvent>
          <sequenceFlow id="a4" sourceRef="a3" targetRef="a5"/>
          <exclusiveGateway id="a5"/>
          <sequenceFlow id="a6" sourceRef="a5" targetRef="a3"/>
        </process>
        <process id="listener" isExecutable="true">
          <startEvent id="b1"/>
          <sequenceFlow id="b2" sourceRef="b1" targetRef="b3"/>
          <userTask id="b3"><extensionElements><zeebe:userTask/></extensionElements></userTask>
          <boundaryEvent id="b4" attachedToRef="b3" cancelActivity="false">
            <messageEventDefinition messageRef="toListener"/>
          </boundaryEvent>
          <sequenceFlow id="b5" sourceRef="b4" targetRef="b6"/>
          <endEvent id="b6"/>
        </process>
        <process id="starter" isExecutable="true">
          <startEvent id="c1"><messageEventDefinition messageRef="toStarter"/></startEvent>
          <sequenceFlow id="c2" sourceRef="c1" targetRef="c3"/>
          <intermediateCatchEvent id="c3">
            <timerEventDefinition><timeDuration>PT1S</timeDuration></timerEventDefinition>
          </intermediateCatchEvent>
        </process>
        <process id="order" isExecutable="true">
          <startEvent id="d1"/>
          <sequenceFlow id="d2" sourceRef="d1" targetRef="d3"/>
          <intermediateCatchEvent id="d3">
            <timerEventDefinition><timeDuration>PT2S</timeDuration></timerEventDefinition>
          </intermediateCatchEvent>
        </process>
      </definitions>
      """;

  static final Resource FILE = new Resource("scaling.bpmn", XML.getBytes(UTF_8));

  private static final ProcessReader.Reading READING = BpmnFile.read(XML.getBytes(UTF_8));

  /// Parses the file once, instead of once for each replica.
  static final ProcessReader READER = (_, _) -> READING;

  private ScalingModels() {}
}
