package io.skep.camunda7.form;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.UserTask;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.services.Cluster;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/// The `FormService`. It reads variables, completes tasks and starts instances through the other
/// services, so that it behaves as they do inside a transaction.
public final class FormCalls {
  private static final String CALL = "FormService";

  private final Definitions definitions;
  private final Cluster cluster;
  private final BeanFactory beans;

  public FormCalls(Definitions definitions, BeanFactory beans) {
    this.definitions = definitions;
    this.cluster = definitions.cluster;
    this.beans = beans;
  }

  private Object service(String name) {
    return beans.getBean(cluster.api.type("engine." + name));
  }

  private Form startForm(String definitionId) {
    ProcessDefinition definition = definitions.deployedProcess(definitionId);
    SourceElement initial =
        definitions
            .processFile(CALL, definition.processDefinitionKey())
            .require(definition.processDefinitionId())
            .initialEvent();
    if (initial == null)
      throw cluster.failure("Expected a none start event in '%s', but there is none", definitionId);
    var scope = new FormScope(cluster, () -> FormScope.emptyMap(cluster));
    return new Form(
        cluster.api, beans, initial, scope, () -> definitions.proxy(definition), Object::new);
  }

  private Form taskForm(@Nullable String taskId) {
    String id = cluster.required("a task ID", taskId);
    cluster.outbox.catchUp();
    JsonNode found = cluster.get("user-tasks", id);
    if (found == null || new UserTask(found).hasCompletionDate())
      throw cluster.missing("Expected an open task with the ID '%s', but there is none", id);
    var task = new UserTask(found);
    String key = task.processDefinitionKey();
    Object tasks = service("TaskService");
    return new Form(
        cluster.api,
        beans,
        definitions.processFile(CALL, key).require(task.elementId()),
        new FormScope(cluster, () -> EngineApi.get(tasks, "getVariablesTyped", id)),
        () -> definitions.proxy(definitions.process(key)),
        () ->
            EngineApi.get(
                EngineApi.get(EngineApi.get(tasks, "createTaskQuery"), "taskId", id),
                "singleResult"));
  }

  public Object getStartFormData(String definitionId) {
    return cluster.api.proxy("engine.form.StartFormData", startForm(definitionId));
  }

  public Object getTaskFormData(String taskId) {
    return cluster.api.proxy("engine.form.TaskFormData", taskForm(taskId).withCurrentVariables());
  }

  public @Nullable String getStartFormKey(String definitionId) {
    return startForm(definitionId).getFormKey();
  }

  public @Nullable String getTaskFormKey(String definitionId, String taskDefinitionKey) {
    String key = definitions.deployedProcess(definitionId).processDefinitionKey();
    return definitions.processFile(CALL, key).require(taskDefinitionKey).attribute("formKey");
  }

  public Object getStartFormVariables(String definitionId) {
    return startForm(definitionId).variables(null);
  }

  public Object getStartFormVariables(
      String definitionId, @Nullable Collection<String> names, boolean deserializes) {
    // The fields of a start form have no objects as values.
    return startForm(definitionId).variables(names);
  }

  public Object getTaskFormVariables(String taskId) {
    return taskForm(taskId).variables(null);
  }

  public Object getTaskFormVariables(
      String taskId, @Nullable Collection<String> names, boolean deserializes) {
    if (deserializes) return taskForm(taskId).variables(names);
    throw new UnsupportedCallException(
        "FormService.getTaskFormVariables without deserialization",
        "Pass true. An object then has both its value and its JSON.");
  }

  public void submitTaskForm(String taskId, @Nullable Map<String, ?> values) {
    EngineApi.call(service("TaskService"), "complete", taskId, taskForm(taskId).submit(values));
  }

  public Object submitStartForm(String definitionId, @Nullable Map<String, ?> values) {
    return submitStartForm(definitionId, null, values);
  }

  public Object submitStartForm(
      String definitionId, @Nullable String businessKey, @Nullable Map<String, ?> values) {
    Object variables = startForm(definitionId).submit(values);
    return EngineApi.get(
        service("RuntimeService"),
        "startProcessInstanceById",
        definitionId,
        businessKey,
        variables);
  }
}
