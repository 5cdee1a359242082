package io.skep.cli.task;

import io.skep.api.Json;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "assign", description = "Assigns a user task to a user, whoever has it now.")
public final class Assign implements Runnable {
  @Parameters(paramLabel = "KEY", description = "Of the task")
  private long key;

  @Parameters(paramLabel = "USER", description = "Who does it")
  private String user;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var body = Json.object().put("assignee", user);
    var answer = TaskChange.run(server, key, path -> server.post(path + "/assignment", body));
    if (!output.tookJson(answer)) output.say("%s has it", user);
  }
}
