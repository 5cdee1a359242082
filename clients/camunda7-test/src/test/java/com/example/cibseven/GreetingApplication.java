package com.example.cibseven;

import org.cibseven.bpm.engine.delegate.BpmnError;
import org.cibseven.bpm.engine.delegate.DelegateExecution;
import org.cibseven.bpm.engine.delegate.Expression;
import org.cibseven.bpm.engine.delegate.JavaDelegate;
import org.cibseven.bpm.engine.delegate.TaskListener;
import org.cibseven.bpm.engine.variable.Variables;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/// An application that is written against CIB seven and knows nothing of Skep.
@SpringBootConfiguration
@EnableAutoConfiguration
public class GreetingApplication {

  public record Greeting(String text) {}

  public static class Greet implements JavaDelegate {
    private Expression text;

    @Override
    public void execute(DelegateExecution execution) {
      var greeting = new Greeting((String) text.getValue(execution));
      execution.setVariable("greeting", Variables.objectValue(greeting).create());
      throw new BpmnError("RUDE");
    }
  }

  @Bean
  TaskListener assigner() {
    return task -> task.setAssignee("grace");
  }
}
