package io.skep.cli.rollout;

import io.skep.api.model.Release;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "roll-out",
    description = {
      "Starts or changes the rollout of a release, which gives all its members the same share of the new instances.",
      "The share, condition and guard stay as they are unless you name them. The guard judges each process separately, and stops the whole release.",
      "The exit code is 1 if the guard has stopped the rollout."
    })
public final class RollOutRelease implements Runnable {
  @Mixin private ReleaseArgument release;
  @Mixin private RolloutTerms terms;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var status = new Release(server.patch(release.path("/rollout"), terms.request()));
    var report = new ReleaseReport(status);
    if (!output.tookJson(status)) report.print(output);
    // A new guard applies to the instances so far, and can stop the rollout at once.
    report.requireRunning();
  }
}
