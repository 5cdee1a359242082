package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.RolloutStatus;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "set-rollout",
    description = {
      "Starts or changes the rollout of a staged version, which gives it a share of the new instances.",
      "The share, condition and guard stay as they are unless you name them. A rollout of another version replaces the running one, and keeps none of them.",
      "The exit code is 1 if the guard has stopped the rollout. To include the other files of the deployment, use 'skep release roll-out'."
    })
public final class SetRollout implements Runnable {
  @Mixin private ProcessArgument process;

  @Option(
      names = "--version",
      paramLabel = "N",
      description = "Version to roll out (default: that of the rollout, or else the newest)")
  private @Nullable Integer version;

  @Mixin private RolloutTerms terms;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode body = terms.request();
    if (version != null) body.put("version", version);
    var status = new RolloutStatus(server.patch(process.name().path(""), body));
    var report = new StatusReport(status);
    if (!output.tookJson(status)) report.print(output);
    // A new guard applies to the instances so far, and can stop the rollout at once.
    report.requireRunning();
  }
}
