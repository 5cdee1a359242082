package io.skep.cli.rollout;

import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "rollback",
    description = {
      "Withholds all members of a release or a plain deployment, ends its rollout, and confirms a stop by the guard. Repeating it changes nothing.",
      "Then counts the running instances in its changed processes, and in those that use other files.",
      MigrationStep.EXIT_CODE
    })
public final class RollBackRelease implements Runnable {
  @Mixin private ReleaseChange change;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    change.run(Direction.ROLLBACK, server, output);
  }
}
