package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.model.RolloutStatus;
import io.skep.api.model.VersionComparison;
import io.skep.cli.argument.TimeArguments;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "show-rollout",
    description = {
      "Shows the default version and the rollout of a process, and compares the incidents, outcomes and durations of two versions.",
      "It also works after a promotion or rollback. The comparison needs the history; with --json, it is in 'comparison'."
    })
public final class ShowRollout implements Runnable {
  @Mixin private ProcessArgument process;

  @Option(
      names = "--candidate",
      paramLabel = "N",
      description = "Version to judge (default: that of the rollout, or else the newest)")
  private @Nullable Integer candidate;

  @Option(
      names = "--baseline",
      paramLabel = "N",
      description = "Version to compare it with (default: the default version, or the one before)")
  private @Nullable Integer baseline;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Count the instances that started since this time or age, such as 2h (default: the start of the rollout, or else the deployment of the newer version)")
  private @Nullable String since;

  @Option(
      names = "--check",
      description =
          "Exit with code 1 if the candidate is clearly worse, or if no rollout is running, for example because the guard has stopped it")
  private boolean check;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    ProcessName name = process.name();
    String choice = choice();
    RolloutStatus status = name.status(server);
    var report = new StatusReport(status);
    ObjectNode result = status.json().deepCopy();
    result.putNull("comparison");
    if (!output.isJson()) report.print(output);
    VersionComparison comparison = null;
    try {
      comparison = new VersionComparison(server.get(name.path("/comparison") + choice));
      result.set("comparison", comparison.json());
      if (!output.isJson()) {
        output.say("");
        ComparisonReport.print(comparison, output);
      }
    } catch (Problem.Refusal e) {
      if (!ComparisonReport.isUnavailable(e) || !choice.isEmpty()) throw e;
      output.warn("Warning: cannot compare versions. " + e.getMessage());
    } finally {
      output.tookJson(result);
    }
    if (!check) return;
    report.requireRunning();
    if (comparison != null && ComparisonReport.isWorse(comparison))
      throw new Problem(comparison.summary());
  }

  /// The query parameters for the options; empty if the server chooses the versions and the period.
  private String choice() {
    var query = new StringBuilder();
    if (candidate != null) query.append("&candidateVersion=").append(candidate);
    if (baseline != null) query.append("&baselineVersion=").append(baseline);
    if (since != null) {
      long ms = TimeArguments.past("--since", since, Instant.now()).toEpochMilli();
      query.append("&since=").append(Endpoint.encoded(Instant.ofEpochMilli(ms).toString()));
    }
    return query.toString();
  }
}
