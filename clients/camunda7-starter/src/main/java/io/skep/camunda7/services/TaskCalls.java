package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.code.CodeFailures;
import io.skep.spring.transaction.Command;
import java.util.Date;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;

/// The `TaskService`.
public final class TaskCalls extends VariableCalls {
  private final Supplier<@Nullable UserGroups> userGroups;

  TaskCalls(Cluster cluster, Supplier<@Nullable UserGroups> userGroups) {
    super(cluster);
    this.userGroups = userGroups;
  }

  @Override
  Scope scope(String taskId) {
    return Scope.of(cluster, task(taskId).path("elementInstanceKey").asText());
  }

  private JsonNode task(@Nullable String taskId) {
    String id = cluster.required("a task ID", taskId);
    cluster.outbox.catchUp();
    JsonNode task = cluster.get("user-tasks", id);
    if (task != null && !Set.of("COMPLETED", "CANCELED").contains(task.path("state").asText()))
      return task;
    throw cluster.missing("Expected an open task with the ID '%s', but there is none", id);
  }

  private void send(JsonNode task, Command command) {
    long sinceNanos = System.nanoTime();
    try {
      cluster.send(command.orderedBy(cluster.instanceIdOf(task), Cluster.text(task, "businessId")));
    } catch (RuntimeException e) {
      // A listener has denied the change. If it ran in another JVM, Skep's message quotes it.
      if (Cluster.isRejection(e, 409)) CodeFailures.rethrow(cluster.api, keyOf(task), sinceNanos);
      throw e;
    }
  }

  private static long keyOf(JsonNode task) {
    return task.path("userTaskKey").asLong();
  }

  public Object createTaskQuery() {
    return cluster.api.proxy("engine.task.TaskQuery", new TaskSearch(cluster, userGroups));
  }

  public void complete(String taskId) {
    complete(taskId, null);
  }

  /// Of two transactions that complete one task, the second fails, as in Camunda 7.
  public void complete(String taskId, @Nullable Map<String, ?> variables) {
    JsonNode task = task(taskId);
    Map<String, JsonNode> values =
        Scope.replacing(cluster, task.path("elementInstanceKey").asText(), cluster.json(variables));
    Command completion =
        Command.completeTask(keyOf(task), values)
            .once("task " + taskId + " " + task.path("creationDate").asText());
    try {
      send(task, completion);
    } catch (DuplicateKeyException e) {
      throw cluster.api.exception(
          "engine.OptimisticLockingException",
          "Expected to complete the task '%s', but a transaction has already completed it"
              .formatted(taskId));
    }
  }

  public void claim(String taskId, @Nullable String userId) {
    JsonNode task = task(taskId);
    if (userId == null) send(task, Command.assignTask(keyOf(task), null));
    else if (needsClaim(task, userId)) {
      try {
        send(task, Command.assignTask(keyOf(task), userId).with("allowOverride", false));
      } catch (RuntimeException e) {
        if (!Cluster.isRejection(e, 409) || needsClaim(task(taskId), userId)) throw e;
      }
    }
  }

  /// @throws RuntimeException the engine's `TaskAlreadyClaimedException`
  private boolean needsClaim(JsonNode task, String userId) {
    String assignee = Cluster.text(task, "assignee");
    for (Command command : cluster.outbox.uncommitted()) {
      if (command.path().startsWith("/v2/user-tasks/" + keyOf(task) + "/assign"))
        assignee = Cluster.text(command.body(), "assignee");
    }
    if (assignee == null || assignee.equals(userId)) return assignee == null;
    throw (RuntimeException)
        cluster.api.create(
            "engine.TaskAlreadyClaimedException", Long.toString(keyOf(task)), assignee);
  }

  public void setAssignee(String taskId, @Nullable String userId) {
    JsonNode task = task(taskId);
    send(task, Command.assignTask(keyOf(task), userId));
  }

  public void setPriority(String taskId, int priority) {
    if (priority < 0 || priority > 100)
      throw cluster.failure("Expected a priority from 0 to 100, but it is %d", priority);
    update(taskId, "priority", priority);
  }

  public void setDueDate(String taskId, @Nullable Date date) {
    update(taskId, "dueDate", date == null ? "" : Cluster.format(date));
  }

  public void setFollowUpDate(String taskId, @Nullable Date date) {
    update(taskId, "followUpDate", date == null ? "" : Cluster.format(date));
  }

  private void update(String taskId, String field, Object value) {
    JsonNode task = task(taskId);
    send(
        task,
        Command.of("PATCH", "/v2/user-tasks/" + keyOf(task))
            .with("changeset", Map.of(field, value)));
  }
}
