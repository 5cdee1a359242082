<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" id="definitions" targetNamespace="example">
  <message id="paid" name="paid"/>
  <message id="requested" name="requested"/>
  <process id="claim" isExecutable="true">
    <startEvent id="filed" camunda:asyncBefore="true"/>
    <serviceTask id="price" camunda:expression="${nights * 2}" camunda:resultVariable="total"/>
    <businessRuleTask id="rate" camunda:decisionRef="share" camunda:mapDecisionResult="singleEntry" camunda:resultVariable="share"/>
    <userTask id="review" name="Review" camunda:candidateGroups="clerks" camunda:asyncAfter="true"/>
    <boundaryEvent id="overdue" attachedToRef="review">
      <timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition>
    </boundaryEvent>
    <serviceTask id="escalate" camunda:expression="${parcels.note('escalated')}"/>
    <receiveTask id="payment" messageRef="paid"/>
    <serviceTask id="archive" camunda:type="external" camunda:topic="archive"/>
    <endEvent id="closed"/>
    <sequenceFlow id="c1" sourceRef="filed" targetRef="price"/>
    <sequenceFlow id="c2" sourceRef="price" targetRef="rate"/>
    <sequenceFlow id="c3" sourceRef="rate" targetRef="review"/>
    <sequenceFlow id="c4" sourceRef="review" targetRef="payment"/>
    <sequenceFlow id="c5" sourceRef="payment" targetRef="archive"/>
    <sequenceFlow id="c6" sourceRef="archive" targetRef="closed"/>
    <sequenceFlow id="c7" sourceRef="overdue" targetRef="escalate"/>
  </process>
  <process id="lateFailure" isExecutable="true">
    <startEvent id="l0"/>
    <serviceTask id="prepare" camunda:expression="${parcels.note('prepared')}" camunda:asyncBefore="true"/>
    <serviceTask id="break" camunda:expression="${broken ? parcels.fail() : parcels.note('fixed')}"/>
    <sequenceFlow id="l1" sourceRef="l0" targetRef="prepare"/>
    <sequenceFlow id="l2" sourceRef="prepare" targetRef="break"/>
  </process>
  <process id="failingCall" isExecutable="true">
    <startEvent id="f0"/>
    <serviceTask id="onStart" camunda:expression="${broken ? parcels.fail() : null}"/>
    <userTask id="confirm"/>
    <serviceTask id="onComplete" camunda:expression="${parcels.fail()}"/>
    <sequenceFlow id="f1" sourceRef="f0" targetRef="onStart"/>
    <sequenceFlow id="f2" sourceRef="onStart" targetRef="confirm"/>
    <sequenceFlow id="f3" sourceRef="confirm" targetRef="onComplete"/>
  </process>
  <process id="vote" isExecutable="true">
    <startEvent id="v0"/>
    <userTask id="cast">
      <multiInstanceLoopCharacteristics camunda:asyncBefore="true"><loopCardinality>3</loopCardinality></multiInstanceLoopCharacteristics>
    </userTask>
    <sequenceFlow id="v1" sourceRef="v0" targetRef="cast"/>
  </process>
  <escalation id="large" escalationCode="large"/>
  <process id="refund" isExecutable="true">
    <startEvent id="r0"><messageEventDefinition messageRef="requested"/></startEvent>
    <subProcess id="handle">
      <startEvent id="r1"/>
      <intermediateThrowEvent id="report"><escalationEventDefinition escalationRef="large"/></intermediateThrowEvent>
      <serviceTask id="pay" camunda:expression="${parcels.note('paid')}"/>
      <sequenceFlow id="r2" sourceRef="r1" targetRef="report"/>
      <sequenceFlow id="r3" sourceRef="report" targetRef="pay"/>
    </subProcess>
    <boundaryEvent id="reported" attachedToRef="handle" cancelActivity="false"><escalationEventDefinition escalationRef="large"/></boundaryEvent>
    <serviceTask id="file" camunda:expression="${parcels.note('filed')}"/>
    <serviceTask id="audit" camunda:expression="${parcels.note('audited')}"/>
    <sequenceFlow id="r4" sourceRef="r0" targetRef="handle"/>
    <sequenceFlow id="r5" sourceRef="handle" targetRef="file"/>
    <sequenceFlow id="r6" sourceRef="reported" targetRef="audit"/>
  </process>
</definitions>
