package io.skep.camunda7.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.example.cibseven.GreetingApplication;
import com.example.cibseven.GreetingApplication.Greeting;
import java.util.Map;
import org.cibseven.bpm.engine.ProcessEngine;
import org.cibseven.bpm.engine.RuntimeService;
import org.cibseven.bpm.engine.TaskService;
import org.cibseven.bpm.engine.exception.NullValueException;
import org.cibseven.bpm.engine.task.Task;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

@Tag("slow")
@DirtiesContext
@SpringBootTest(
    classes = GreetingApplication.class,
    properties = {
      "skep.camunda7.api=cibseven",
      "camunda.bpm.deployment-resource-pattern=classpath:greeting.bpmn",
      "camunda.bpm.process-engine-name=greeter"
    })
class CibSevenIT {
  @Autowired ProcessEngine engine;
  @Autowired RuntimeService runtime;
  @Autowired TaskService tasks;

  @Test
  void shouldRunDelegatesListenersAndServices() {
    String id = runtime.startProcessInstanceByKey("greeting", Map.of("name", "Ada")).getId();

    Task task = tasks.createTaskQuery().singleResult();
    assertEquals("grace", task.getAssignee());
    assertEquals(new Greeting("Hello Ada"), runtime.getVariable(id, "greeting"));
    tasks.complete(task.getId());
    assertEquals(0, runtime.createProcessInstanceQuery().count());
  }

  @Test
  void shouldReadThePropertiesUnderThePrefixOfCamunda() {
    assertEquals("greeter", engine.getName());
    assertThrows(NullValueException.class, () -> runtime.startProcessInstanceByKey("manual"));
  }
}
