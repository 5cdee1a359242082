package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.after;
import static io.skep.adapter.bpmn.model.Files.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskListenersInModelsTest {
  private static final String LISTENERS =
      """
      <zeebe:taskListeners>
        <zeebe:taskListener eventType="creating" type="a" />
        <zeebe:taskListener eventType="assignment" type="=who" retries="5" />
        <zeebe:taskListener eventType="canceling" type="c" />
      </zeebe:taskListeners>
      """;

  @Test
  void shouldReadWhoListensToATask() {
    // when
    var process =
        Files.process(
            after(
                "<bpmn:userTask id=\"next\"><bpmn:extensionElements><zeebe:userTask />%s</bpmn:extensionElements></bpmn:userTask>"
                    .formatted(LISTENERS)));

    // then
    var listeners = Files.element(process, "next", NativeUserTask.class).listeners();
    assertEquals(
        List.of(JobKind.CREATING_LISTENER, JobKind.ASSIGNING_LISTENER, JobKind.CANCELING_LISTENER),
        listeners.stream().map(Listener::kind).toList());
    assertEquals("who", listeners.get(1).jobType().text());
    assertEquals("5", listeners.get(1).retries().text());
    assertEquals("3", listeners.get(2).retries().text());
  }

  @Test
  void shouldRefuseListenersOfATaskThatAWorkerBringsToPeople() {
    // when
    var problems =
        problems(
            after(
                "<bpmn:userTask id=\"next\"><bpmn:extensionElements>%s</bpmn:extensionElements></bpmn:userTask>"
                    .formatted(LISTENERS)));

    // then
    assertTrue(problems.contains("Task listeners are only allowed on"), problems);
  }
}
