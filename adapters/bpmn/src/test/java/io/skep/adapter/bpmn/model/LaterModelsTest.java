package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.after;
import static io.skep.adapter.bpmn.model.Files.element;
import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.expression.ProcessReader.Readable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Features in the models of later versions of Zeebe.
class LaterModelsTest {
  private static final String IN_DOCUMENTED_ORDER =
      """
      <bpmn:intermediateCatchEvent id="next"><bpmn:conditionalEventDefinition id="d">
        <bpmn:condition xsi:type="bpmn:tFormalExpression">=amount &gt; 1000</bpmn:condition>
        <bpmn:extensionElements>
          <zeebe:conditionalFilter variableEvents="create" />
        </bpmn:extensionElements>
      </bpmn:conditionalEventDefinition></bpmn:intermediateCatchEvent>
      """;

  private static Readable read(byte[] file) {
    return assertInstanceOf(Readable.class, BpmnFile.read(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"intermediateThrowEvent", "endEvent"})
  void shouldObjectToMessageThrowEventsWithoutATaskDefinition(String event) {
    // when
    var read =
        read(
            Files.withProcesses(
                """
                <bpmn:message id="m" name="paid" />
                <bpmn:process id="order" isExecutable="true">
                  <bpmn:startEvent id="start"><bpmn:outgoing>f</bpmn:outgoing></bpmn:startEvent>
                  <bpmn:sequenceFlow id="f" sourceRef="start" targetRef="next" />
                  <bpmn:%1$s id="next"><bpmn:messageEventDefinition id="d" messageRef="m">
                    <bpmn:extensionElements>
                      <zeebe:publishMessage correlationKey="=key" />
                    </bpmn:extensionElements>
                  </bpmn:messageEventDefinition></bpmn:%1$s>
                </bpmn:process>
                """
                    .formatted(event)));

    // then
    assertTrue(
        read.objections().getFirst().text().contains("- Element: next\n"),
        read.objections().getFirst().text());
    assertTrue(
        read.objections().getFirst().text().contains("'zeebe:taskDefinition'"),
        read.objections().getFirst().text());
  }

  @Test
  void shouldSayHowATaskPublishesAMessage() {
    // when
    String problems =
        problems(
            after(
                """
                <bpmn:sendTask id="next"><bpmn:extensionElements>
                  <zeebe:publishMessage correlationKey="=key" />
                </bpmn:extensionElements></bpmn:sendTask>
                """));

    // then
    assertTrue(problems.contains("messages are published by workers"), problems);
  }

  @Test
  void shouldTakeConditionsInTheOrderOfTheDocumentation() {
    // when
    var read = read(after(IN_DOCUMENTED_ORDER));

    // then
    assertEquals(2, read.sinceLogic());
    element(read.processes().getFirst(), "next", IntermediateCatchEvent.class);
  }

  @Test
  void shouldRefuseReferencesOfAWrongKindInTheOrderOfTheDocumentation() {
    // when
    String problems =
        problems(
            after(
                IN_DOCUMENTED_ORDER
                    + """
                <bpmn:intermediateCatchEvent id="wrong">
                  <bpmn:messageEventDefinition id="e" messageRef="next" />
                </bpmn:intermediateCatchEvent>
                """));

    // then
    assertTrue(problems.contains("of the right kind"), problems);
  }

  @Test
  void shouldLetAgentsBeMarked() {
    // when
    var read =
        read(
            after(
                """
                <bpmn:serviceTask id="next"><bpmn:extensionElements>
                  <zeebe:taskDefinition type="ask" /><zeebe:agentDefinition agentType="aiAgentTask" />
                </bpmn:extensionElements></bpmn:serviceTask>
                """));

    // then
    assertEquals(2, read.sinceLogic());
  }

  @Test
  void shouldReadTheirOwnPriorityOfJobsOrThatOfTheProcess() {
    // when
    var read =
        read(
            Files.withProcesses(
                """
                <bpmn:process id="order" isExecutable="true">
                  <bpmn:extensionElements><zeebe:jobPriorityDefinition priority="7" /></bpmn:extensionElements>
                  <bpmn:startEvent id="start"><bpmn:outgoing>f</bpmn:outgoing></bpmn:startEvent>
                  <bpmn:sequenceFlow id="f" sourceRef="start" targetRef="next" />
                  <bpmn:serviceTask id="next"><bpmn:extensionElements>
                    <zeebe:taskDefinition type="pack" /><zeebe:jobPriorityDefinition priority="=amount" />
                  </bpmn:extensionElements></bpmn:serviceTask>
                  <bpmn:sequenceFlow id="g" sourceRef="next" targetRef="last" />
                  <bpmn:subProcess id="last">
                    <bpmn:startEvent id="begin"><bpmn:outgoing>h</bpmn:outgoing></bpmn:startEvent>
                    <bpmn:sequenceFlow id="h" sourceRef="begin" targetRef="inner" />
                    <bpmn:sendTask id="inner"><bpmn:extensionElements>
                      <zeebe:taskDefinition type="send" />
                    </bpmn:extensionElements></bpmn:sendTask>
                  </bpmn:subProcess>
                </bpmn:process>
                """));

    // then
    var process = read.processes().getFirst();
    assertEquals("amount", element(process, "next", JobTask.class).priority().text());
    assertEquals("7", element(process, "inner", JobTask.class).priority().text());
    assertEquals(2, read.sinceLogic());
  }

  @Test
  void shouldPassOverWhatOthersCallTheSame() {
    // when
    var read =
        read(
            after(
                """
                <bpmn:serviceTask id="next"><bpmn:extensionElements xmlns:own="http://example.com/own">
                  <zeebe:taskDefinition type="pack" />
                  <own:jobPriorityDefinition priority="high" /><own:agentDefinition />
                </bpmn:extensionElements></bpmn:serviceTask>
                """));

    // then
    assertNull(element(read.processes().getFirst(), "next", JobTask.class).priority());
    assertEquals(1, read.sinceLogic());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5", "high", "2147483648"})
  void shouldRefusePrioritiesThatAreNoWholeNumbers(String priority) {
    // when
    String problems =
        problems(
            after(
                """
                <bpmn:serviceTask id="next"><bpmn:extensionElements>
                  <zeebe:taskDefinition type="pack" /><zeebe:jobPriorityDefinition priority="%s" />
                </bpmn:extensionElements></bpmn:serviceTask>
                """
                    .formatted(priority)));

    // then
    assertTrue(problems.contains("Expected a whole number"), problems);
    assertTrue(problems.contains("but found '%s'".formatted(priority)), problems);
  }

  @Test
  void shouldReadWhatCalledProcessesAreAbout() {
    // then
    assertNull(call("").businessId());
    assertEquals("", call("businessId=\"\"").businessId().text());
    assertEquals("order.id", call("businessId=\"=order.id\"").businessId().text());
  }

  private static CallActivity call(String attributes) {
    return element(process(calling(attributes)), "next", CallActivity.class);
  }

  private static byte[] calling(String attributes) {
    return after(
        """
        <bpmn:callActivity id="next"><bpmn:extensionElements>
          <zeebe:calledElement processId="p" %s />
        </bpmn:extensionElements></bpmn:callActivity>
        """
            .formatted(attributes));
  }

  @Test
  void shouldReadVersionTagsThatAreExpressions() {
    // when
    var process =
        process(
            after(
                """
                <bpmn:businessRuleTask id="next"><bpmn:extensionElements>
                  <zeebe:calledDecision decisionId="d" resultVariable="r" bindingType="versionTag" versionTag="=v" />
                </bpmn:extensionElements></bpmn:businessRuleTask>
                """));

    // then
    assertEquals("v", element(process, "next", DecisionTask.class).versionTag().text());
  }

  @Test
  void shouldRefuseUnknownBindingTypes() {
    // when
    String problems = problems(calling("bindingType=\"newest\""));

    // then
    assertTrue(
        problems.contains("one of latest, deployment, versionTag, but it is 'newest'"), problems);
  }
}
