package com.example.operaton;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.operaton.bpm.engine.delegate.BpmnError;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.Expression;
import org.operaton.bpm.engine.delegate.JavaDelegate;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.variable.Variables;
import org.operaton.bpm.spring.boot.starter.annotation.EnableProcessApplication;
import org.operaton.bpm.spring.boot.starter.event.PostDeployEvent;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/// An application that is written against Operaton and knows nothing of Skep.
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableProcessApplication
public class GreetingApplication {
  public final List<String> notes = new CopyOnWriteArrayList<>();

  public record Greeting(String text) {}

  public static class Names {
    public String upper(String name) {
      return name.toUpperCase(Locale.ROOT);
    }
  }

  public static class Greet implements JavaDelegate {
    private Expression text;

    @Override
    public void execute(DelegateExecution execution) {
      var greeting = new Greeting((String) text.getValue(execution));
      execution.setVariable("greeting", Variables.objectValue(greeting).create());
      execution
          .getProcessEngineServices()
          .getRuntimeService()
          .setVariable(execution.getId(), "instanceId", execution.getProcessInstanceId());
      throw new BpmnError("RUDE");
    }
  }

  @Bean
  Names names() {
    return new Names();
  }

  @Bean
  TaskListener reader() {
    return task -> notes.add(((Greeting) task.getExecution().getVariable("greeting")).text());
  }

  @EventListener
  void deployed(PostDeployEvent event) {
    notes.add("deployed to " + event.getProcessEngine().getName());
  }
}
