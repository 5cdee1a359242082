package io.skep.camunda7.further;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.harness.Await;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.history.HistoricProcessInstance;

/// What calls have returned, or the classes of their exceptions.
@SuppressWarnings("deprecation") // Applications still call getEndActivityId.
record Run(String side, ProcessEngine engine, Map<String, String> facts) {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(1)).every(100);

  void note(String name, Callable<?> call) {
    try {
      facts.put(name, String.valueOf(call.call()));
    } catch (Exception e) {
      facts.put(name, "unexpected on " + side + ": " + e);
    }
  }

  void refused(String name, Runnable call) {
    facts.put(name, assertThrows(RuntimeException.class, call::run, name).getClass().getName());
  }

  HistoricProcessInstance instance(String id) {
    return engine
        .getHistoryService()
        .createHistoricProcessInstanceQuery()
        .processInstanceId(id)
        .singleResult();
  }

  void awaitEnd(String id) {
    AWAIT.until("the end of " + id, () -> instance(id).getEndTime() != null);
  }

  void history(String name, String id) {
    var history = engine.getHistoryService();
    note(
        name + " instance",
        () -> {
          HistoricProcessInstance found = instance(id);
          return row(
              found.getState(),
              found.getStartActivityId(),
              found.getEndActivityId(),
              found.getDeleteReason(),
              found.getBusinessKey(),
              found.getProcessDefinitionName(),
              found.getDurationInMillis() == null);
        });
    note(
        name + " activities",
        () ->
            rows(
                history.createHistoricActivityInstanceQuery().processInstanceId(id).list(),
                each ->
                    row(
                        each.getActivityId(),
                        each.getActivityType(),
                        each.getActivityName(),
                        each.getAssignee(),
                        each.getEndTime() == null,
                        each.isCanceled(),
                        each.getCalledProcessInstanceId() == null,
                        each.getParentActivityInstanceId().equals(id))));
    note(
        name + " variables",
        () ->
            rows(
                history.createHistoricVariableInstanceQuery().processInstanceId(id).list().stream()
                    .filter(each -> !each.getName().matches("nrOf.*|loopCounter|rates"))
                    .toList(),
                each ->
                    row(
                        each.getName(),
                        each.getTypeName(),
                        each.getValue(),
                        each.getTaskId() == null)));
    note(
        name + " tasks",
        () ->
            rows(
                history.createHistoricTaskInstanceQuery().processInstanceId(id).list(),
                each ->
                    row(
                        each.getName(),
                        each.getAssignee(),
                        each.getDeleteReason(),
                        each.getEndTime() == null)));
  }

  static String row(Object... values) {
    return Arrays.toString(values);
  }

  static <T> List<String> rows(List<T> items, Function<T, String> row) {
    return items.stream().map(row).sorted().toList();
  }
}
