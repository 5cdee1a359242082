package io.skep.camunda7.externaltask;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.skep.api.model.Job;
import io.skep.api.model.Variable;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.services.Cluster;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.transaction.Command;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The `ExternalTaskService`. A fetch takes effect at once, and all other changes with the commit.
public final class ExternalTaskCalls {
  private final Definitions definitions;
  private final Cluster cluster;

  public ExternalTaskCalls(Definitions definitions) {
    this.definitions = definitions;
    this.cluster = definitions.cluster;
  }

  public Object createExternalTaskQuery() {
    return new ExternalJobSearch(definitions).proxy();
  }

  public Object fetchAndLock(int maxTasks, String worker) {
    return fetchAndLock(maxTasks, worker, false);
  }

  public Object fetchAndLock(int maxTasks, String worker, boolean usesPriority) {
    return cluster.api.proxy(
        "engine.externaltask.ExternalTaskQueryTopicBuilder",
        new Fetch(definitions, maxTasks, worker, usesPriority));
  }

  private ExternalJob task(@Nullable String taskId) {
    String id = cluster.required("an external task ID", taskId);
    cluster.outbox.catchUp();
    JsonNode found = InstanceIds.isKey(id) ? cluster.first("jobs", Map.of("jobKey", id)) : null;
    if (found != null && !new Job(found).hasEndTime() && ExternalJob.isExternal(new Job(found)))
      return new ExternalJob(definitions, new Job(found));
    throw cluster.api.exception(
        "engine.exception.NotFoundException",
        "Expected an external task with the ID '%s', but there is none".formatted(id));
  }

  /// Returns the job if this worker was the last to lock it.
  private Job ownJob(String id, String worker) {
    ExternalJob task = task(id);
    if (cluster.required("a worker ID", worker).equals(task.getWorkerId())) return task.job;
    throw cluster.api.exception(
        "engine.BadUserRequestException",
        "Expected the external task '%s' to be locked by the worker '%s', but it is not"
            .formatted(id, worker));
  }

  private static Command command(Job job, String method, String action) {
    return Command.of(method, "/v2/jobs/" + job.jobKey() + action);
  }

  private void send(Job job, Command command) {
    cluster.send(
        command.orderedBy(cluster.instanceIdOf(job.json()), Values.orNull(job.businessId())));
  }

  /// Converts variables, and clears each type variable that would still describe a replaced value.
  private Map<String, JsonNode> json(Job job, @Nullable Map<String, ?> values) {
    var json = new LinkedHashMap<>(cluster.json(values));
    List<String> types =
        json.keySet().stream()
            .filter(name -> !VariableConverter.isTypeVariable(name))
            .map(VariableConverter::typeVariable)
            .filter(name -> !json.containsKey(name))
            .toList();
    if (types.isEmpty()) return json;
    Map<String, ?> filter =
        Map.of("processInstanceKey", job.processInstanceKey(), "name", Map.of("$in", types));
    for (JsonNode each : cluster.search("variables", filter))
      json.put(new Variable(each).name(), NullNode.getInstance());
    return json;
  }

  public void complete(String id, String worker) {
    complete(id, worker, null, null);
  }

  public void complete(String id, String worker, @Nullable Map<String, ?> variables) {
    complete(id, worker, variables, null);
  }

  public void complete(
      String id,
      String worker,
      @Nullable Map<String, ?> variables,
      @Nullable Map<String, ?> locals) {
    Job job = ownJob(id, worker);
    Map<String, JsonNode> json = json(job, variables);
    json(job, locals).forEach((name, value) -> json.put("local:" + name, value));
    send(job, command(job, "POST", "/completion").with("variables", json));
  }

  public void handleFailure(
      String id, String worker, @Nullable String message, int retries, long retryTimeoutMs) {
    handleFailure(id, worker, message, null, retries, retryTimeoutMs);
  }

  public void handleFailure(
      String id,
      String worker,
      @Nullable String message,
      @Nullable String details,
      int retries,
      long retryTimeoutMs) {
    if (retries < 0 || retryTimeoutMs < 0)
      throw cluster.failure(
          "Expected retries and a timeout of 0 or more, but got %d and %d",
          retries, retryTimeoutMs);
    Job job = ownJob(id, worker);
    // Camunda 7 keeps the earlier details if there are no new ones.
    String kept = details != null ? details : new ExternalJob(definitions, job).getErrorDetails();
    String text =
        Objects.requireNonNullElse(message, "")
            + (kept == null ? "" : ExternalJob.BEFORE_DETAILS + kept);
    send(
        job,
        command(job, "POST", "/failure")
            .with("retries", retries)
            .with("retryBackOff", retryTimeoutMs)
            .with("errorMessage", text));
  }

  public void handleBpmnError(String id, String worker, String code) {
    handleBpmnError(id, worker, code, null, null);
  }

  public void handleBpmnError(String id, String worker, String code, @Nullable String message) {
    handleBpmnError(id, worker, code, message, null);
  }

  public void handleBpmnError(
      String id,
      String worker,
      String code,
      @Nullable String message,
      @Nullable Map<String, ?> variables) {
    Job job = ownJob(id, worker);
    send(
        job,
        command(job, "POST", "/error")
            .with("errorCode", cluster.required("an error code", code))
            .with("errorMessage", message)
            .with("variables", json(job, variables)));
  }

  public void extendLock(String id, String worker, long durationMs) {
    Job job = ownJob(id, worker);
    send(job, command(job, "PATCH", "").with("changeset", Map.of("timeout", durationMs)));
  }

  public @Nullable String getExternalTaskErrorDetails(String id) {
    cluster.beforeRead("ExternalTaskService.getExternalTaskErrorDetails", false, null, null);
    return task(id).getErrorDetails();
  }
}
