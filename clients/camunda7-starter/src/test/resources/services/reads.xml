<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
             xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" id="reads" targetNamespace="http://example.com">
  <message id="recalled" name="recalled"/>
  <message id="filed" name="filed"/>
  <signal id="audit" name="audit"/>
  <signal id="released" name="released"/>
  <process id="plain" isExecutable="true">
    <startEvent id="p-start"/>
    <sequenceFlow id="p1" sourceRef="p-start" targetRef="one"/>
    <userTask id="one" camunda:candidateGroups="sales"/>
    <sequenceFlow id="p2" sourceRef="one" targetRef="amount"/>
    <exclusiveGateway id="amount" default="p4"/>
    <sequenceFlow id="p3" sourceRef="amount" targetRef="large">
      <conditionExpression xsi:type="tFormalExpression">${price > 99.5}</conditionExpression>
    </sequenceFlow>
    <sequenceFlow id="p4" sourceRef="amount" targetRef="export"/>
    <userTask id="large"/>
    <serviceTask id="export" camunda:type="external" camunda:topic="export"/>
  </process>
  <process id="priced" isExecutable="true">
    <startEvent id="c-start"/>
    <sequenceFlow id="c1" sourceRef="c-start" targetRef="calculate"/>
    <serviceTask id="calculate" camunda:class="com.example.Calculate"/>
    <sequenceFlow id="c2" sourceRef="calculate" targetRef="check"/>
    <userTask id="check" camunda:candidateGroups="pricing"/>
  </process>
  <process id="background" isExecutable="true">
    <startEvent id="b-start" camunda:asyncAfter="true"/>
    <sequenceFlow id="b1" sourceRef="b-start" targetRef="archive"/>
    <serviceTask id="archive" camunda:class="com.example.Archive"/>
  </process>
  <process id="caller" isExecutable="true">
    <startEvent id="k-start"/>
    <sequenceFlow id="k1" sourceRef="k-start" targetRef="call"/>
    <callActivity id="call" calledElement="plain"/>
  </process>
  <process id="claim" isExecutable="true">
    <startEvent id="w-start"/>
    <startEvent id="w-filed"><messageEventDefinition messageRef="filed"/></startEvent>
    <sequenceFlow id="w0" sourceRef="w-filed" targetRef="hold"/>
    <sequenceFlow id="w1" sourceRef="w-start" targetRef="review"/>
    <userTask id="review"/>
    <boundaryEvent id="on-audit" attachedToRef="review"><signalEventDefinition signalRef="audit"/></boundaryEvent>
    <boundaryEvent id="on-recall" attachedToRef="review"><messageEventDefinition messageRef="recalled"/></boundaryEvent>
    <sequenceFlow id="w2" sourceRef="on-recall" targetRef="hold"/>
    <sequenceFlow id="w3" sourceRef="on-audit" targetRef="hold"/>
    <intermediateCatchEvent id="hold"><signalEventDefinition signalRef="released"/></intermediateCatchEvent>
  </process>
</definitions>
