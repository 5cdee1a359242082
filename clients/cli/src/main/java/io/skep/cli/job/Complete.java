package io.skep.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.Task;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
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
      JsonNode answer;
      if (noun.equals("job")) answer = completeJob(body);
      else answer = user != null || isListed() ? completeTask(body) : completeUnlistedTask(body);
      if (!output.tookJson(answer)) output.say("Completed");
    } catch (Problem.Refusal e) {
      if (!e.isNotFound()) throw e;
      throw new Problem(
          "No open %s has the key %d. 'skep %s list' lists them".formatted(noun, key, noun), e);
    }
  }

  private boolean isListed() {
    try {
      return new Search("tasks").where("userTaskKey", key).first(server, Task::new) != null;
    } catch (Problem.Refusal _) {
      // The server keeps no history.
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
}
