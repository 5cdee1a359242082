package io.skep.cli.task;

import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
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
    var answer = TaskChange.run(server, key, path -> server.delete(path + "/assignee"));
    if (!output.tookJson(answer)) output.say("Unassigned");
  }
}
