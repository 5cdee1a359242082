<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
             id="services" targetNamespace="http://example.com">
  <message id="paid" name="paid"/>
  <message id="ordered" name="ordered"/>
  <signal id="closed" name="closed"/>
  <process id="order" isExecutable="true">
    <startEvent id="start"/>
    <startEvent id="by-message"><messageEventDefinition messageRef="ordered"/></startEvent>
    <sequenceFlow id="f0" sourceRef="by-message" targetRef="approve"/>
    <sequenceFlow id="f1" sourceRef="start" targetRef="approve"/>
    <userTask id="approve" name="Approve" camunda:candidateGroups="sales" camunda:formKey="app:approve">
      <documentation>Check the order</documentation>
    </userTask>
    <sequenceFlow id="f2" sourceRef="approve" targetRef="invoice"/>
    <serviceTask id="invoice" camunda:type="external" camunda:topic="invoice"/>
    <sequenceFlow id="f3" sourceRef="invoice" targetRef="payment"/>
    <intermediateCatchEvent id="payment"><messageEventDefinition messageRef="paid"/></intermediateCatchEvent>
    <sequenceFlow id="f4" sourceRef="payment" targetRef="closing"/>
    <intermediateCatchEvent id="closing"><signalEventDefinition signalRef="closed"/></intermediateCatchEvent>
    <sequenceFlow id="f5" sourceRef="closing" targetRef="end"/>
    <endEvent id="end"/>
  </process>
</definitions>
