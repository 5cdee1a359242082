package io.skep.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.Release;
import io.skep.api.model.ReleaseMember;
import io.skep.api.model.VersionComparison;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "show",
    description = {
      "Shows the state, the members and the rollout of a release or another deployment, and compares each of its processes with the other version.",
      "An unchanged process can fail because of a changed decision or called process, so it is compared too. The comparisons need the history; with --json, each member has its 'comparison'."
    })
public final class ShowRelease implements Runnable {
  private static final String COMPARISON = "comparison";

  @Mixin private ReleaseArgument release;

  @Option(
      names = "--check",
      description =
          "Exit with code 1 if a process is clearly worse, or if no rollout is running, for example because the guard has stopped it")
  private boolean check;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    Release status = release.status(server);
    var report = new ReleaseReport(status);
    if (!output.isJson()) report.print(output);
    for (ReleaseMember member : status.members()) ((ObjectNode) member.json()).putNull(COMPARISON);
    var worse = new ArrayList<String>();
    try {
      for (ReleaseMember member : report.processesWithOtherVersion()) {
        VersionComparison comparison = compare(member, status.tenantId());
        if (comparison == null) continue;
        ((ObjectNode) member.json()).set(COMPARISON, comparison.json());
        if (!output.isJson()) print(member, comparison);
        if (ComparisonReport.isWorse(comparison)) worse.add(summary(member, comparison));
      }
    } finally {
      output.tookJson(status);
    }
    if (!check) return;
    report.requireRunning();
    if (!worse.isEmpty()) throw new Problem(String.join("\n", worse));
  }

  /// Warns and returns `null` if the comparison is unavailable.
  private @Nullable VersionComparison compare(ReleaseMember member, String tenant) {
    String path = new ProcessName(member.id(), tenant).path("/comparison");
    String versions =
        "&candidateVersion=%d&baselineVersion=%d"
            .formatted(member.version(), member.otherVersion().version());
    try {
      return new VersionComparison(server.get(path + versions));
    } catch (Problem.Refusal e) {
      if (!ComparisonReport.isUnavailable(e)) throw e;
      output.warn(
          "Warning: cannot compare the versions of %s. %s".formatted(member.id(), e.getMessage()));
      return null;
    }
  }

  private void print(ReleaseMember member, VersionComparison comparison) {
    output.say("");
    if (comparison.candidate().instances() == 0) {
      output.say("%s", Table.whole(summary(member, comparison)));
      return;
    }
    output.say("Process %s", member.id());
    ComparisonReport.print(comparison, output);
  }

  private static String summary(ReleaseMember member, VersionComparison comparison) {
    return "Process %s: %s".formatted(member.id(), comparison.summary());
  }
}
