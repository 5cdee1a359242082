package io.skep.cli.task;

import io.skep.api.Json;
import io.skep.cli.connection.Caller;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "claim", description = "Assigns an unassigned user task to a user.")
public final class Claim implements Runnable {
  @Parameters(index = "0", paramLabel = "KEY", description = "User task key")
  private long key;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "USER",
      description = "Assignee (default: you)")
  private String assignee = Caller.ME;

  @Option(names = "--force", description = "Claim the task even if it is already assigned")
  private boolean force;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    String user = Caller.resolve(assignee, server);
    var body = Json.object();
    body.put("assignee", user).put("allowOverride", force);
    var answer = TaskChange.run(server, key, path -> server.post(path + "/assignment", body));
    if (!output.tookJson(answer)) output.say("Assigned to %s", Table.printable(user));
    TaskChange.warnOfUnknownAssignee(server, key, user, output);
  }
}
