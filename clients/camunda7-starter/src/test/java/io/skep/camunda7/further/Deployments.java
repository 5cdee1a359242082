package io.skep.camunda7.further;

import static io.skep.camunda7.further.Run.row;
import static io.skep.camunda7.further.Run.rows;

import java.util.Map;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.model.bpmn.Bpmn;

/// The calls for deployments and versions.
final class Deployments {
  private Deployments() {}

  static DeploymentBuilder travel(ProcessEngine engine) {
    return engine
        .getRepositoryService()
        .createDeployment()
        .name("travel")
        .addInputStream(
            "a/trip.bpmn20.xml", Deployments.class.getResourceAsStream("/further/trip.xml"))
        .addInputStream("rate.dmn", Deployments.class.getResourceAsStream("/further/rate.xml"))
        .addString("notes.xml", "<notes/>");
  }

  static void use(Run run) {
    var repository = run.engine().getRepositoryService();
    String first =
        repository.createDeploymentQuery().deploymentName("travel").singleResult().getId();
    run.note(
        "duplicate",
        () -> travel(run.engine()).enableDuplicateFiltering(false).deploy().getId().equals(first));
    String second = travel(run.engine()).deploy().getId();
    var trip =
        repository
            .createProcessDefinitionQuery()
            .deploymentId(second)
            .processDefinitionKey("trip")
            .singleResult();
    run.note(
        "definition",
        () ->
            row(
                trip.getVersion(),
                trip.getName(),
                trip.getResourceName(),
                trip.getCategory(),
                trip.getDescription(),
                trip.getVersionTag(),
                trip.getHistoryTimeToLive(),
                trip.hasStartFormKey(),
                trip.getDeploymentId().equals(second)));
    run.note(
        "start forms",
        () ->
            rows(
                repository.createProcessDefinitionQuery().deploymentId(second).list(),
                each -> row(each.getKey(), each.getName(), each.hasStartFormKey())));
    run.note(
        "model",
        () -> Bpmn.convertToString(repository.getBpmnModelInstance(trip.getId())).hashCode());
    run.note(
        "files", () -> repository.getDeploymentResourceNames(second).stream().sorted().toList());
    run.note(
        "decisions",
        () ->
            rows(
                repository.createDecisionDefinitionQuery().decisionDefinitionKey("rate").list(),
                each ->
                    row(
                        each.getVersion(),
                        each.getResourceName(),
                        each.getDecisionRequirementsDefinitionKey())));
    String id =
        run.engine()
            .getRuntimeService()
            .startProcessInstanceById(trip.getId(), Map.of("nights", 1L))
            .getId();
    run.refused("running", () -> repository.deleteDeployment(second));
    repository.deleteDeployment(second, true);
    run.note("history", () -> run.instance(id));
    run.note(
        "latest",
        () ->
            repository
                .createProcessDefinitionQuery()
                .processDefinitionKey("trip")
                .latestVersion()
                .singleResult()
                .getVersion());
    run.note("left", () -> repository.createDeploymentQuery().deploymentNameLike("tra%").count());
  }
}
