package io.skep.camunda7.further;

import static io.skep.camunda7.further.Run.row;
import static io.skep.camunda7.further.Run.rows;

import java.util.Map;

/// The calls for external tasks and incidents.
@SuppressWarnings("deprecation") // Applications still call getEndActivityId.
final class ExternalTasks {
  private ExternalTasks() {}

  static void use(Run run) {
    var external = run.engine().getExternalTaskService();
    var runtime = run.engine().getRuntimeService();
    var history = run.engine().getHistoryService();
    String id =
        runtime
            .startProcessInstanceByKey("shipping", "S-1", Map.of("weight", 3L, "other", 1))
            .getId();
    var first =
        external
            .fetchAndLock(5, "one")
            .topic("ship", 60_000)
            .variables("weight")
            .execute()
            .getFirst();
    run.note(
        "fetched", () -> row(first.getRetries(), first.getBusinessKey(), first.getVariables()));
    run.note("locked", () -> external.createExternalTaskQuery().locked().workerId("one").count());
    run.refused("other worker", () -> external.complete(first.getId(), "two"));
    external.handleFailure(first.getId(), "one", "busy", "details", 2, 0);
    run.note(
        "failed",
        () ->
            rows(
                external.createExternalTaskQuery().topicName("ship").notLocked().list(),
                each -> row(each.getRetries(), each.getErrorMessage())));
    var second = external.fetchAndLock(5, "two").topic("ship", 60_000).execute().getFirst();
    run.note("again", () -> row(second.getRetries(), second.getErrorDetails()));
    external.complete(second.getId(), "two", Map.of("weight", 4));
    run.history("shipped", id);
    run.refused("gone", () -> external.complete(second.getId(), "two"));

    String full = runtime.startProcessInstanceByKey("shipping").getId();
    external.handleBpmnError(
        external.fetchAndLock(1, "one").topic("ship", 60_000).execute().getFirst().getId(),
        "one",
        "FULL");
    run.note("error", () -> run.instance(full).getEndActivityId());

    String order = runtime.startProcessInstanceByKey("order").getId();
    external.handleFailure(
        external.fetchAndLock(1, "one").topic("ship", 60_000).execute().getFirst().getId(),
        "one",
        "lost",
        0,
        0);
    run.note(
        "incidents",
        () ->
            rows(
                history.createHistoricIncidentQuery().open().list(),
                each ->
                    row(
                        each.getActivityId(),
                        each.getIncidentType(),
                        each.getIncidentMessage(),
                        each.getProcessDefinitionKey())));
    runtime.deleteProcessInstance(order, "lost");
    run.awaitEnd(order);
    run.note(
        "deleted",
        () -> history.createHistoricIncidentQuery().processInstanceId(order).deleted().count());
    run.note(
        "called",
        () ->
            rows(
                history.createHistoricProcessInstanceQuery().superProcessInstanceId(order).list(),
                each -> row(each.getState(), each.getDeleteReason())));
  }
}
