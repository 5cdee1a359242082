package io.skep.cli.rollout;

import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "rollback",
    description = {
      "Ends the rollout, confirms a rollback by the guard, or makes an earlier version the default. Then counts the running instances of later versions.",
      MigrationStep.EXIT_CODE
    })
public final class Rollback implements Runnable {
  @Option(
      names = "--to-version",
      paramLabel = "N",
      description = "Version that is the default afterward; required if there is no rollout")
  private @Nullable Integer version;

  @Mixin private DefaultChange change;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    change.run(Direction.ROLLBACK, version, server, output);
  }
}
