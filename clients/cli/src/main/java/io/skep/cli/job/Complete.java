package io.skep.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.Task;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.EarlierName;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "complete", description = "Completes a job or a user task.")
public final class Complete implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Key, as shown in the list")
  private long key;

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "User who completes the task; rejected if the task is assigned to another user")
  private @Nullable String user;

  @Spec private CommandSpec command;
  @Mixin private Values variables;
  @Mixin private LeaseOverride lease;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var body = Json.object();
    body.set("variables", variables.read());
    String noun = command.parent().name();
    try {
      JsonNode answer =
          switch (noun) {
            case "job" -> completeJob(body);
            case "task" ->
                user != null || isListed() ? completeTask(body) : completeUnlistedTask(body);
            default -> user != null || isListed() ? completeTask(body) : completeUnlisted(body);
          };
      if (!output.tookJson(answer)) output.say("Completed");
    } catch (Problem.Refusal e) {
      if (!e.isNotFound()) throw e;
      throw new Problem(
          EarlierName.isUsed()
              ? "No open job or task has the key %d. 'skep job list' and 'skep task list' list them"
                  .formatted(key)
              : "No open %s has the key %d. 'skep %s list' lists them".formatted(noun, key, noun),
          e);
    }
  }

  private boolean isListed() {
    try {
      return new Search("tasks").where("userTaskKey", key).first(server, Task::new) != null;
    } catch (Problem.Refusal _) {
      // The server keeps no history, or is of a version without this search.
      return false;
    }
  }

  private JsonNode completeTask(ObjectNode body) {
    body.put("completedBy", user).put("allowOverride", user == null);
    return server.post("/tasks/" + key + "/completion", body);
  }

  private JsonNode completeUnlistedTask(ObjectNode body) {
    return server.post("/user-tasks/" + key + "/completion", body);
  }

  private JsonNode completeJob(ObjectNode body) {
    return lease.post(server, "/jobs/" + key + "/completion", body);
  }

  /// The earlier name takes the key of a job or a task.
  private JsonNode completeUnlisted(ObjectNode body) {
    try {
      return completeJob(body);
    } catch (Problem.Refusal e) {
      if (!e.isNotFound() && !e.isForbidden()) throw e;
      return completeAsNoJob(body, e);
    }
  }

  /// Who may not complete jobs is refused before anybody looks whether the key is a job's.
  private JsonNode completeAsNoJob(ObjectNode body, Problem.Refusal asJob) {
    try {
      return completeUnlistedTask(body);
    } catch (Problem.Refusal e) {
      if (asJob.isForbidden() && e.isNotFound()) throw asJob;
      if (!asJob.isForbidden() || !e.isForbidden()) throw e;
      throw new Problem(
          "As a job: %s%nAs a task: %s".formatted(asJob.getMessage(), e.getMessage()), e);
    }
  }
}
