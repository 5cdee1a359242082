package io.skep.adapter.bpmn.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExecutionListenersInModelsTest {

  @Test
  void shouldSplitListenersBetweenMultiInstanceBodyAndInnerActivity() {
    // when
    ProcessModel process =
        read(
            "<zeebe:executionListener eventType=\"cancel\" type=\"refund\" />",
            """
            <zeebe:executionListener eventType="start" type="a" />
            <zeebe:executionListener eventType="beforeAll" type="=b" retries="5" />
            <zeebe:executionListener eventType="end" type="c" />
            """);

    // then
    assertEquals(List.of(JobKind.CANCEL_LISTENER), kinds(process.root()));
    Element whole = Files.element(process, "next", MultiInstance.class);
    assertEquals(List.of(JobKind.BEFORE_ALL_LISTENER), kinds(whole));
    assertEquals("5", whole.node().listeners().getFirst().retries().text());
    assertEquals(
        List.of(JobKind.START_LISTENER, JobKind.END_LISTENER),
        kinds(process.element(whole.index() + 1)));
  }

  @Test
  void shouldHaveHeadersOfTheElementAndTheirOwnWhichWin() {
    // when
    ProcessModel process =
        read(
            "",
            """
            <zeebe:executionListener eventType="start" type="a">
              <zeebe:taskHeaders>
                <zeebe:header key="level" value="full" />
                <zeebe:header key="own" value="yes" />
              </zeebe:taskHeaders>
            </zeebe:executionListener>
            """);

    // then
    JobTask task = (JobTask) process.elements().getLast();
    assertEquals(
        "{\"level\":\"full\",\"area\":\"eu\",\"own\":\"yes\"}",
        task.node().listeners().getFirst().headers().toString());
    assertEquals("{\"level\":\"some\",\"area\":\"eu\"}", task.headers().toString());
  }

  @Test
  void shouldRefuseReservedHeadersOfListeners() {
    // when
    String problems =
        problems(
            """
            <zeebe:executionListener eventType="start" type="a">
              <zeebe:taskHeaders><zeebe:header key="io.camunda.zeebe:x" value="1" /></zeebe:taskHeaders>
            </zeebe:executionListener>
            """);

    // then
    assertTrue(problems.contains("'io.camunda.zeebe:x'"), problems);
  }

  @Test
  void shouldRefuseListenersOfWhatNeverHappens() {
    // when
    String problems = problems("<zeebe:executionListener eventType=\"begin\" type=\"a\" />");

    // then
    assertTrue(problems.contains("start, end, beforeAll, cancel, but it is 'begin'"), problems);
  }

  @Test
  void shouldRefuseToListenToTheCancellationOfATask() {
    // when
    String problems = problems("<zeebe:executionListener eventType=\"cancel\" type=\"a\" />");

    // then
    assertTrue(problems.contains("only supported on the 'process' element"), problems);
  }

  private static ProcessModel read(String ofProcess, String ofTask) {
    return Files.process(file(ofProcess, ofTask));
  }

  private static String problems(String ofTask) {
    return Files.problems(file("", ofTask));
  }

  private static byte[] file(String ofProcess, String ofTask) {
    return Files.withProcesses(
        """
        <bpmn:process id="order" isExecutable="true">
          <bpmn:extensionElements>
            <zeebe:executionListeners>%s</zeebe:executionListeners>
          </bpmn:extensionElements>
          <bpmn:startEvent id="start"><bpmn:outgoing>f</bpmn:outgoing></bpmn:startEvent>
          <bpmn:sequenceFlow id="f" sourceRef="start" targetRef="next" />
          <bpmn:serviceTask id="next">
            <bpmn:extensionElements>
              <zeebe:taskDefinition type="work" />
              <zeebe:taskHeaders>
                <zeebe:header key="level" value="some" />
                <zeebe:header key="area" value="eu" />
              </zeebe:taskHeaders>
              <zeebe:executionListeners>%s</zeebe:executionListeners>
            </bpmn:extensionElements>
            <bpmn:multiInstanceLoopCharacteristics>
              <bpmn:extensionElements>
                <zeebe:loopCharacteristics inputCollection="=items" />
              </bpmn:extensionElements>
            </bpmn:multiInstanceLoopCharacteristics>
          </bpmn:serviceTask>
        </bpmn:process>
        """
            .formatted(ofProcess, ofTask));
  }

  private static List<JobKind> kinds(Element element) {
    return element.node().listeners().stream().map(Listener::kind).toList();
  }
}
