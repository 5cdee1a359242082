<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
             id="quotes" targetNamespace="http://example.com">
  <message id="asked" name="asked"/>
  <message id="answered" name="answered"/>
  <message id="recalled" name="recalled"/>
  <signal id="opened" name="opened"/>
  <process id="buyer" isExecutable="true">
    <startEvent id="buyer-start"/>
    <sequenceFlow id="b1" sourceRef="buyer-start" targetRef="ask"/>
    <serviceTask id="ask" camunda:class="x.Ask"/>
    <sequenceFlow id="b2" sourceRef="ask" targetRef="answer"/>
    <intermediateCatchEvent id="answer"><messageEventDefinition messageRef="answered"/></intermediateCatchEvent>
    <sequenceFlow id="b3" sourceRef="answer" targetRef="decide"/>
    <userTask id="decide"/>
  </process>
  <process id="seller" isExecutable="true">
    <startEvent id="seller-start"><messageEventDefinition messageRef="asked"/></startEvent>
    <sequenceFlow id="s1" sourceRef="seller-start" targetRef="quote"/>
    <serviceTask id="quote" camunda:class="x.Quote"/>
  </process>
  <process id="shop" isExecutable="true">
    <startEvent id="shop-start"/>
    <sequenceFlow id="o1" sourceRef="shop-start" targetRef="prepare"/>
    <serviceTask id="prepare" camunda:class="x.Prepare"/>
    <sequenceFlow id="o2" sourceRef="prepare" targetRef="opening"/>
    <intermediateCatchEvent id="opening"><signalEventDefinition signalRef="opened"/></intermediateCatchEvent>
    <sequenceFlow id="o3" sourceRef="opening" targetRef="sell"/>
    <userTask id="sell"/>
  </process>
  <process id="owner" isExecutable="true">
    <startEvent id="owner-start"/>
    <sequenceFlow id="w1" sourceRef="owner-start" targetRef="recall"/>
    <intermediateCatchEvent id="recall"><messageEventDefinition messageRef="recalled"/></intermediateCatchEvent>
    <sequenceFlow id="w2" sourceRef="recall" targetRef="return"/>
    <userTask id="return"/>
  </process>
  <process id="report" isExecutable="true">
    <startEvent id="report-start"><messageEventDefinition messageRef="recalled"/></startEvent>
    <sequenceFlow id="r1" sourceRef="report-start" targetRef="write"/>
    <userTask id="write"/>
  </process>
</definitions>
