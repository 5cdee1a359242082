package io.skep.cli.rollout;

import static java.util.stream.Collectors.joining;

import io.skep.api.model.ReleaseRollout;
import io.skep.api.model.Rollout;
import io.skep.api.model.RolloutGuard;
import io.skep.api.model.RolloutStatus;
import io.skep.api.model.WithheldVersion;
import io.skep.cli.batch.Operation;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;

/// Shows the versions and the rollout of a process.
record StatusReport(RolloutStatus status) {
  private static final int SHOWN_VERSIONS = 10;

  boolean isRunning() {
    return status.rollout().state().equals("RUNNING");
  }

  /// @throws Problem unless the process has a rollout that gets instances
  void requireRunning() {
    if (isRunning()) return;
    throw new Problem(
        status.rollout().hasGuardStop()
            ? "The guard has stopped the rollout of version %d of %s"
                .formatted(status.rollout().version(), status.processDefinitionId())
            : "No rollout of %s is running".formatted(status.processDefinitionId()));
  }

  void print(Output output) {
    line("Process", status.processDefinitionId(), output);
    line(
        "Default",
        status.hasDefaultVersion()
            ? version(status.defaultVersion().version(), status.defaultVersion().versionTag())
            : "none",
        output);
    if (status.hasRollout()) print(status.rollout(), output);
    else line("Rollout", "none", output);
    line("Staged", withheld("STAGED"), output);
    line("Rolled back", withheld("ROLLED_BACK"), output);
    if (status.rollout().hasGuardStop()) adviseConfirmation(rollbackCommand(), output);
    warn(status.warnings(), output);
  }

  private String rollbackCommand() {
    if (status.rollout().isOfRelease())
      return "skep release rollback " + status.rollout().deploymentKey();
    return new ProcessName(status.processDefinitionId(), status.tenantId())
        .command("process rollback", "");
  }

  static void adviseConfirmation(String command, Output output) {
    output.say("To confirm the rollback, which ends its alert:");
    output.say("  %s", command);
  }

  private void print(Rollout rollout, Output output) {
    // It has all properties of a release's rollout.
    var common = new ReleaseRollout(rollout.json());
    if (rollout.isOfRelease())
      line(
          "Release",
          "%1$s, see 'skep release show %1$s'".formatted(rollout.deploymentKey()),
          output);
    printTerms(version(rollout.version(), rollout.versionTag()), common, output);
    printInstances("Instances", common, output);
    printStop(common, output);
  }

  /// @param candidate names what is rolled out
  static void printTerms(String candidate, ReleaseRollout rollout, Output output) {
    boolean isRunning = rollout.state().equals("RUNNING");
    String share =
        "%s of the new instances%s"
            .formatted(
                Percent.text(rollout.percent()),
                rollout.hasCondition() ? " that meet the condition" : "");
    line("Rollout", candidate + (isRunning ? " gets " : " no longer gets ") + share, output);
    line("Condition", rollout.condition(), output);
    line("Guard", rollout.hasGuard() ? text(rollout.guard()) : "none", output);
    line("Since", Output.time(rollout.startDate()), output);
  }

  static void printInstances(String label, ReleaseRollout rollout, Output output) {
    line(
        label,
        "%,d, of which %,d had an incident".formatted(rollout.instances(), rollout.withIncidents()),
        output);
  }

  static void printStop(ReleaseRollout rollout, Output output) {
    if (!rollout.hasGuardStop()) return;
    line("Stopped", Output.time(rollout.guardStop().date()), output);
    line("Reason", rollout.guardStop().message(), output);
  }

  private static String text(RolloutGuard guard) {
    return "rolls back if %s more instances fail or stall than in the default version, after %s"
        .formatted(
            Percent.text(guard.maxIncidentPercent()),
            Operation.counted(guard.minInstances(), "instance"));
  }

  /// The numbers of the newest versions in a state, except that of the rollout; empty for none.
  String withheld(String state) {
    List<WithheldVersion> all =
        status.withheldVersions().stream()
            .filter(each -> each.state().equals(state))
            .filter(each -> each.version() != status.rollout().version())
            .toList();
    String shown =
        all.stream()
            .limit(SHOWN_VERSIONS)
            .map(each -> String.valueOf(each.version()))
            .collect(joining(", "));
    int more = all.size() - SHOWN_VERSIONS;
    return more > 0 ? "%s and %,d more".formatted(shown, more) : shown;
  }

  private static String version(long number, String tag) {
    return "version " + number + (tag.isEmpty() ? "" : " (" + tag + ")");
  }

  static void line(String label, String text, Output output) {
    if (!text.isEmpty()) output.say("%-13s%s", label + ":", Table.whole(text));
  }

  /// Prints the server's warnings, unless the JSON output has them.
  static void warn(List<String> sentences, Output output) {
    if (!output.isJson()) for (String each : sentences) output.warn("Warning: " + each);
  }
}
