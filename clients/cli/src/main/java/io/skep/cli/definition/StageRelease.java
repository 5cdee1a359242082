package io.skep.cli.definition;

import io.skep.api.model.Deployment;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.rollout.Staging;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "stage",
    description = {
      "Deploys processes, decisions and forms as a release, which gets no instances until you roll it out or promote it. Prints its members and its key.",
      "Files that are already staged return the same release. If the files equal the default versions, there is no key, and the exit code is 0.",
      "The exit code is 1 if the files are those of a release that was rolled back or that the guard has stopped."
    })
public final class StageRelease implements Runnable {
  @Mixin private DeploymentFiles files;

  @Option(
      names = {"--quiet", "-q"},
      description = "Print only the key of the release, and nothing if there is none to roll out")
  private boolean isQuiet;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (isQuiet && output.isJson())
      throw new Problem.Misuse("Use either --quiet or --json, not both");
    Deployment answer = files.send("/releases", files.read(), server);
    output.tookJson(answer);
    DeploymentFiles.warn(answer, output);
    new Staging(server, output).reportRelease(answer, isQuiet);
  }
}
