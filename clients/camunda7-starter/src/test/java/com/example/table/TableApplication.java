package com.example.table;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.DelegateTask;
import org.camunda.bpm.engine.delegate.DelegateVariableMapping;
import org.camunda.bpm.engine.delegate.VariableScope;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.variable.VariableMap;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/// The code of the table's processes, for both engines.
@SpringBootConfiguration
@EnableAutoConfiguration
public class TableApplication {
  public static final List<String> LOG = new CopyOnWriteArrayList<>();

  @Bean
  Work work() {
    return new Work();
  }

  public record Parcel(String town, int grams) implements Serializable {}

  public static class Work implements DelegateVariableMapping {
    /// Takes long enough for the caller's next call to arrive before the result.
    public void calculate(DelegateExecution execution) throws InterruptedException {
      Thread.sleep(300);
      execution.setVariable("price", 42);
    }

    public void collect(DelegateExecution execution) {
      var results = new ArrayList<Object>((List<?>) execution.getVariable("results"));
      results.add(execution.getVariable("item"));
      execution.setVariable("results", results);
      execution.setVariable("sum", (Integer) execution.getVariable("sum") + 1);
    }

    public void remember(DelegateExecution execution) {
      execution.setVariable("current", execution.getVariable("item"));
    }

    public void recall(DelegateExecution execution) {
      LOG.add(execution.getVariable("item") + ">" + execution.getVariable("current"));
    }

    public void fail() {
      LOG.add("attempt");
      throw new IllegalStateException("down");
    }

    public void validate(DelegateTask task) {
      LOG.add("validate");
      if (!Boolean.TRUE.equals(task.getVariable("ok")))
        throw new IllegalArgumentException("bad form");
    }

    public void checkAssignee(DelegateTask task) {
      if ("eve".equals(task.getAssignee())) throw new IllegalArgumentException("not eve");
    }

    public void remove(DelegateExecution execution) {
      execution.removeVariable("old");
    }

    public void look(DelegateExecution execution) {
      LOG.add(execution.hasVariable("old") + " " + new TreeSet<>(execution.getVariableNames()));
    }

    public void ended(DelegateExecution execution) {
      LOG.add(
          "%s %s %s"
              .formatted(
                  execution.getEventName(),
                  execution.getCurrentActivityId(),
                  execution.isCanceled()));
    }

    public void deleted(DelegateTask task) {
      LOG.add("delete " + task.getDeleteReason());
    }

    public void peek() {
      LOG.add(Context.getProcessEngineConfiguration().getProcessEngineName());
    }

    @Override
    public void mapInputVariables(DelegateExecution caller, VariableMap called) {
      called.put("given", 1);
    }

    @Override
    public void mapOutputVariables(DelegateExecution caller, VariableScope called) {}
  }
}
