package io.skep.cli.rollout;

import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "promote",
    description = {
      "Makes all members of a release the default, and ends its rollout. Repeating it changes nothing.",
      "Then counts the running instances in earlier versions of its changed processes, and of those with the binding type deployment.",
      MigrationStep.EXIT_CODE
    })
public final class PromoteRelease implements Runnable {
  @Mixin private ReleaseChange change;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    change.run(Direction.PROMOTION, server, output);
  }
}
