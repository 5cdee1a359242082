<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" id="definitions" targetNamespace="travel">
  <error id="full" errorCode="FULL"/>
  <message id="asked" name="asked"/>
  <message id="phoned" name="phoned"/>
  <process id="trip" name="Trip" isExecutable="true" camunda:versionTag="first" camunda:historyTimeToLive="P30D">
    <documentation>Books a trip</documentation>
    <startEvent id="start" camunda:initiator="traveler" camunda:formKey="app:start">
      <extensionElements><camunda:formData>
        <camunda:formField id="nights" label="Nights" type="long" defaultValue="2">
          <camunda:validation><camunda:constraint name="max" config="10"/></camunda:validation>
        </camunda:formField>
      </camunda:formData></extensionElements>
    </startEvent>
    <parallelGateway id="fork"/>
    <serviceTask id="price" camunda:expression="${nights > 0}" camunda:resultVariable="hasCost"/>
    <userTask id="approve" name="Approve" camunda:candidateGroups="managers" camunda:formKey="app:approve">
      <extensionElements><camunda:formData>
        <camunda:formField id="nights" type="long"/>
        <camunda:formField id="day" type="date" datePattern="yyyy-MM-dd"/>
        <camunda:formField id="note" type="string" defaultValue="${traveler}"/>
        <camunda:formField id="room" type="enum">
          <camunda:properties><camunda:property id="width" value="2"/></camunda:properties>
          <camunda:validation><camunda:constraint name="required"/></camunda:validation>
          <camunda:value id="single" name="Single"/>
        </camunda:formField>
      </camunda:formData></extensionElements>
    </userTask>
    <parallelGateway id="join"/>
    <businessRuleTask id="rate" camunda:decisionRef="rate" camunda:resultVariable="rates" camunda:mapDecisionResult="singleResult"/>
    <callActivity id="call" calledElement="booking">
      <multiInstanceLoopCharacteristics isSequential="true"><loopCardinality>2</loopCardinality></multiInstanceLoopCharacteristics>
    </callActivity>
    <endEvent id="booked"><terminateEventDefinition/></endEvent>
    <sequenceFlow id="f1" sourceRef="start" targetRef="fork"/>
    <sequenceFlow id="f2" sourceRef="fork" targetRef="price"/>
    <sequenceFlow id="f3" sourceRef="fork" targetRef="approve"/>
    <sequenceFlow id="f4" sourceRef="price" targetRef="join"/>
    <sequenceFlow id="f5" sourceRef="approve" targetRef="join"/>
    <sequenceFlow id="f6" sourceRef="join" targetRef="rate"/>
    <sequenceFlow id="f7" sourceRef="rate" targetRef="call"/>
    <sequenceFlow id="f8" sourceRef="call" targetRef="booked"><conditionExpression xsi:type="tFormalExpression">${hasCost}</conditionExpression></sequenceFlow>
  </process>
  <process id="booking" isExecutable="true">
    <startEvent id="b-start"><messageEventDefinition messageRef="asked"/></startEvent>
    <serviceTask id="book" camunda:class="io.skep.camunda7.further.FurtherServicesIT$Book"/>
    <intermediateThrowEvent id="jump"><linkEventDefinition id="l1" name="rest"/></intermediateThrowEvent>
    <intermediateCatchEvent id="land"><linkEventDefinition id="l2" name="rest"/></intermediateCatchEvent>
    <subProcess id="check">
      <startEvent id="c-start"/>
      <endEvent id="c-full"><errorEventDefinition errorRef="full"/></endEvent>
      <sequenceFlow id="c1" sourceRef="c-start" targetRef="c-full"/>
    </subProcess>
    <boundaryEvent id="caught" attachedToRef="check"><errorEventDefinition errorRef="full"/></boundaryEvent>
    <sequenceFlow id="b1" sourceRef="b-start" targetRef="book"/>
    <sequenceFlow id="b2" sourceRef="book" targetRef="jump"/>
    <sequenceFlow id="b3" sourceRef="land" targetRef="check"/>
  </process>
  <process id="order" isExecutable="true">
    <startEvent id="o-start"/>
    <startEvent id="o-phoned" camunda:formKey="app:phone"><messageEventDefinition messageRef="phoned"/></startEvent>
    <callActivity id="o-call" calledElement="shipping"/>
    <sequenceFlow id="o1" sourceRef="o-start" targetRef="o-call"/>
  </process>
  <process id="shipping" isExecutable="true">
    <startEvent id="s-start"/>
    <serviceTask id="ship" camunda:type="external" camunda:topic="ship"/>
    <boundaryEvent id="s-full" attachedToRef="ship"><errorEventDefinition errorRef="full"/></boundaryEvent>
    <boundaryEvent id="s-late" attachedToRef="ship"><timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition></boundaryEvent>
    <endEvent id="shipped"/>
    <sequenceFlow id="s1" sourceRef="s-start" targetRef="ship"/>
    <sequenceFlow id="s2" sourceRef="ship" targetRef="shipped"/>
  </process>
</definitions>
