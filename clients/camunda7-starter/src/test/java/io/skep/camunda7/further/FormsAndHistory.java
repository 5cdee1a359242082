package io.skep.camunda7.further;

import static io.skep.camunda7.further.Run.row;
import static io.skep.camunda7.further.Run.rows;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.engine.form.FormData;

/// The calls for forms and the history.
@SuppressWarnings("deprecation") // Applications still call getEndActivityId.
final class FormsAndHistory {
  private FormsAndHistory() {}

  private static List<String> fields(FormData form) {
    return rows(
        form.getFormFields(),
        each ->
            row(
                form.getFormKey(),
                each.getId(),
                each.getLabel(),
                each.getTypeName(),
                each.getValue(),
                each.getProperties(),
                each.getType().getInformation("values"),
                rows(
                    each.getValidationConstraints(),
                    rule -> row(rule.getName(), rule.getConfiguration()))));
  }

  static void use(Run run) {
    var forms = run.engine().getFormService();
    var tasks = run.engine().getTaskService();
    var history = run.engine().getHistoryService();
    String definition =
        run.engine()
            .getRepositoryService()
            .createProcessDefinitionQuery()
            .processDefinitionKey("trip")
            .singleResult()
            .getId();
    run.note("start form", () -> fields(forms.getStartFormData(definition)));
    run.refused("too many", () -> forms.submitStartForm(definition, Map.of("nights", 10L)));
    run.engine().getIdentityService().setAuthenticatedUserId("bob@example.com");
    String id = forms.submitStartForm(definition, "T-1", Map.of()).getId();
    run.engine().getIdentityService().clearAuthentication();
    run.history("waiting", id);
    String task =
        tasks
            .createTaskQuery()
            .processInstanceId(id)
            .taskCandidateUser("ada")
            .singleResult()
            .getId();
    run.note("task form", () -> fields(forms.getTaskFormData(task)));
    run.note("form variables", () -> new TreeMap<>(forms.getTaskFormVariables(task)));
    run.refused("required", () -> forms.submitTaskForm(task, Map.of()));
    run.refused("enum", () -> forms.submitTaskForm(task, Map.of("room", "suite")));
    tasks.claim(task, "ada");
    tasks.setVariableLocal(task, "comment", "fine");
    forms.submitTaskForm(
        task, Map.of("nights", "3", "day", "2030-01-02", "room", "single", "more", 1));
    run.awaitEnd(id);

    run.history("ended", id);
    run.note(
        "start user",
        () ->
            history
                .createHistoricProcessInstanceQuery()
                .startedBy("bob@example.com")
                .completed()
                .singleResult()
                .getStartUserId());
    run.note(
        "task variable",
        () ->
            history.createHistoricVariableInstanceQuery().taskIdIn(task).singleResult().getValue());
    run.note(
        "value",
        () ->
            history
                .createHistoricVariableInstanceQuery()
                .variableValueEquals("room", "single")
                .count());
    run.note(
        "finished",
        () -> history.createHistoricTaskInstanceQuery().taskName("APPROVE").finished().count());
    var called =
        history
            .createHistoricProcessInstanceQuery()
            .superProcessInstanceId(id)
            .finished()
            .orderByProcessInstanceStartTime()
            .asc()
            .list();
    run.note(
        "called", () -> rows(called, each -> row(each.getSuperProcessInstanceId().equals(id))));
    run.history("called", called.getFirst().getId());
    run.note(
        "decision",
        () -> {
          var found =
              history
                  .createHistoricDecisionInstanceQuery()
                  .processInstanceId(id)
                  .includeInputs()
                  .includeOutputs()
                  .singleResult();
          return row(
              found.getDecisionDefinitionKey(),
              found.getActivityId(),
              rows(
                  found.getInputs(),
                  each -> row(each.getClauseName(), each.getTypeName(), each.getValue())),
              rows(
                  found.getOutputs(),
                  each ->
                      row(
                          each.getRuleId(),
                          each.getRuleOrder(),
                          each.getVariableName(),
                          each.getValue())));
        });

    String deleted =
        run.engine()
            .getRuntimeService()
            .startProcessInstanceByKey("trip", Map.of("nights", 1L))
            .getId();
    run.engine().getRuntimeService().deleteProcessInstance(deleted, "withdrawn");
    run.awaitEnd(deleted);
    run.note(
        "no user",
        () ->
            history
                .createHistoricVariableInstanceQuery()
                .processInstanceId(deleted)
                .variableName("traveler")
                .singleResult()
                .getValue());
    run.note(
        "deleted",
        () ->
            row(
                run.instance(deleted).getState(),
                run.instance(deleted).getDeleteReason(),
                run.instance(deleted).getEndActivityId(),
                history
                    .createHistoricTaskInstanceQuery()
                    .processInstanceId(deleted)
                    .singleResult()
                    .getDeleteReason()));
  }
}
