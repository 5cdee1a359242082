package io.skep.cli.rollout;

import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "promote",
    description = {
      "Makes a newer version the default, and ends the rollout. Then counts the running instances of earlier versions.",
      MigrationStep.EXIT_CODE
    })
public final class Promote implements Runnable {
  @Option(
      names = "--version",
      paramLabel = "N",
      description = "Version to promote (default: that of the rollout, or else the newest)")
  private @Nullable Integer version;

  @Mixin private DefaultChange change;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    change.run(Direction.PROMOTION, version, server, output);
  }
}
