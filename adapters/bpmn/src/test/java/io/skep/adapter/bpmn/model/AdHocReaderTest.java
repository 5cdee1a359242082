package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.after;
import static io.skep.adapter.bpmn.model.Files.problems;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import org.junit.jupiter.api.Test;

class AdHocReaderTest {

  @Test
  void shouldReadHowAnAdHocSubProcessRuns() {
    // when
    var process =
        Files.process(
            after(
                """
                <bpmn:adHocSubProcess id="next" cancelRemainingInstances="false">
                  <bpmn:extensionElements>
                    <zeebe:adHoc activeElementsCollection="=steps" outputCollection="answers"
                      outputElement="=answer" />
                  </bpmn:extensionElements>
                  <bpmn:task id="ask" />
                  <bpmn:sequenceFlow id="g" sourceRef="ask" targetRef="tell" />
                  <bpmn:task id="tell" />
                  <bpmn:subProcess id="beside" triggeredByEvent="true">
                    <bpmn:startEvent id="tick" isInterrupting="false"><bpmn:timerEventDefinition>
                      <bpmn:timeDuration>PT1S</bpmn:timeDuration></bpmn:timerEventDefinition>
                    </bpmn:startEvent>
                  </bpmn:subProcess>
                  <bpmn:completionCondition>=solved</bpmn:completionCondition>
                </bpmn:adHocSubProcess>
                """));

    // then
    var adHoc = Files.element(process, "next", AdHocSubProcess.class);
    assertEquals("steps", adHoc.first().text());
    assertEquals("answers", adHoc.results());
    assertEquals("answer", adHoc.result().text());
    assertEquals("solved", adHoc.completion().text());
    assertEquals(false, adHoc.endsRest());
    assertEquals(1, adHoc.node().incoming().size());
    var inner = assertInstanceOf(AdHocActivation.class, process.element(adHoc.inner()));
    assertEquals("next#innerInstance", inner.id());
    assertEquals(adHoc.index(), inner.node().scope());
    for (var element : process.elements()) {
      if (element.id().equals("ask") || element.id().equals("tell"))
        assertEquals(inner.index(), element.node().scope());
      if (element.id().equals("beside")) assertEquals(adHoc.index(), element.node().scope());
    }
    assertEquals("tick", process.element(adHoc.handlers().getFirst()).id());
  }

  @Test
  void shouldDescribeActivitiesToThoseWhoChoose() {
    // when
    var process =
        Files.process(
            after(
                """
                <bpmn:adHocSubProcess id="next">
                  <bpmn:task id="look" name="Look up">
                    <bpmn:documentation>Looks "it" up</bpmn:documentation>
                    <bpmn:extensionElements>
                      <zeebe:properties><zeebe:property name="kind" value="read" /></zeebe:properties>
                      <zeebe:ioMapping>
                        <zeebe:input target="a" source="=fromAi(toolCall.orderId, &quot;The order&quot;, &quot;string&quot;)" />
                        <zeebe:input target="b" source="={x: 1 + fromAi(value: toolCall.count, options: {required: false})}" />
                        <zeebe:input target="c" source="=other" />
                      </zeebe:ioMapping>
                    </bpmn:extensionElements>
                  </bpmn:task>
                  <bpmn:sequenceFlow id="g" sourceRef="look" targetRef="tell" />
                  <bpmn:task id="tell" />
                  <bpmn:task id="ask" />
                </bpmn:adHocSubProcess>
                """));

    // then
    var adHoc = Files.element(process, "next", AdHocSubProcess.class);
    assertNull(adHoc.first());
    assertEquals(true, adHoc.endsRest());
    assertEquals(
        """
        [{"elementId":"look","elementName":"Look up","documentation":"Looks \\"it\\" up",\
        "properties":{"kind":"read"},"parameters":[\
        {"name":"toolCall.orderId","description":"The order","type":"string","schema":null,"options":null},\
        {"name":"toolCall.count","description":null,"type":null,"schema":null,"options":{"required":false}}]},\
        {"elementId":"ask","elementName":null,"documentation":null,"properties":{},"parameters":[]}]""",
        new String(adHoc.activities(), UTF_8));
    assertEquals(
        new String(adHoc.activities(), UTF_8).replace("toolCall.", ""),
        new String(adHoc.formerActivities(), UTF_8));
  }

  @Test
  void shouldReadTheWorkerWhoChooses() {
    // when
    var process =
        Files.process(
            after(
                """
                <bpmn:adHocSubProcess id="next">
                  <bpmn:extensionElements>
                    <zeebe:taskDefinition type="choose" retries="5" />
                    <zeebe:taskHeaders><zeebe:header key="a" value="b" /></zeebe:taskHeaders>
                  </bpmn:extensionElements>
                  <bpmn:task id="ask" />
                </bpmn:adHocSubProcess>
                """));

    // then
    var work = Files.element(process, "next", AdHocSubProcess.class).work();
    assertEquals("choose", work.jobType().text());
    assertEquals("5", work.retries().text());
    assertEquals("{\"a\":\"b\"}", work.headers().toString());
  }

  @Test
  void shouldRefuseWhatCannotRun() {
    // when
    var problems =
        problems(
            after(
                """
                <bpmn:adHocSubProcess id="next">
                  <bpmn:extensionElements><zeebe:adHoc activeElementsCollection="steps" /></bpmn:extensionElements>
                  <bpmn:startEvent id="begin" />
                </bpmn:adHocSubProcess>
                """));

    // then
    assertEquals(
        """
        - Element: next
            - ERROR: Must not contain a start event.
        - Element: next > extensionElements > adHoc
            - ERROR: Expected expression but found static value 'steps'. An expression must start with '=' (e.g. '=steps').
        """,
        problems);
  }
}
