package io.skep.cli.task;

import io.skep.api.Json;
import io.skep.cli.connection.Caller;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "assign",
    description = "Assigns a user task to a user, replacing any current assignee.")
public final class Assign implements Runnable {
  @Parameters(paramLabel = "KEY", description = "User task key")
  private long key;

  @Parameters(paramLabel = "USER", description = "Assignee, or @me")
  private String assignee;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    String user = Caller.resolve(assignee, server);
    var body = Json.object().put("assignee", user);
    var answer = TaskChange.run(server, key, path -> server.post(path + "/assignment", body));
    if (!output.tookJson(answer)) output.say("Assigned to %s", user);
    TaskChange.warnOfUnknownAssignee(server, key, user, output);
  }
}
