<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" id="definitions" targetNamespace="example">
  <process id="flaky" isExecutable="true">
    <startEvent id="flakyStart"/>
    <serviceTask id="flakyTask" camunda:class="com.example.camunda.ShopApplication$Retired">
      <extensionElements>
        <camunda:field name="text" stringValue="fixed"/>
        <camunda:field name="value" expression="${customer}"/>
        <camunda:executionListener event="end" delegateExpression="${audit}"/>
      </extensionElements>
    </serviceTask>
    <sequenceFlow id="flakyStart-flakyTask" sourceRef="flakyStart" targetRef="flakyTask"/>
  </process>
</definitions>
