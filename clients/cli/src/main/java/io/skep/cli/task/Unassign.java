package io.skep.cli.task;

import io.skep.api.Search;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "unassign", description = "Removes the assignee of a user task.")
public final class Unassign implements Runnable {
  @Parameters(paramLabel = "KEY", description = "User task key")
  private long key;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean isUnassigned = isUnassigned();
    var answer = TaskChange.run(server, key, path -> server.delete(path + "/assignee"));
    if (!output.tookJson(answer))
      output.say("%s", isUnassigned ? "Nothing to do: the task has no assignee" : "Unassigned");
  }

  /// False if the caller may not read the task.
  private boolean isUnassigned() {
    try {
      return new Search("tasks").where("userTaskKey", key).without("assignee").count(server) > 0;
    } catch (Problem.Refusal _) {
      return false;
    }
  }
}
