package io.skep.cli.rollout;

import io.skep.api.model.Deployed;
import io.skep.api.model.DeployedProcess;
import io.skep.api.model.Deployment;
import io.skep.api.model.Release;
import io.skep.api.model.RolloutStatus;
import io.skep.api.model.WithheldVersion;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reports what `skep release stage` and `skep deploy --staged` have staged.
public record Staging(Server server, Output output) {
  private static final String NOTHING =
      "Nothing was staged: the files are the same as the default versions";

  /// Prints the members and the key of a release, and the next command.
  ///
  /// @param isQuiet whether the standard output gets only the key
  /// @throws Problem if the release was rolled back or stopped, or its state cannot be read
  public void reportRelease(Deployment deployment, boolean isQuiet) {
    if (!deployment.hasRelease()) {
      if (isQuiet) output.warn(NOTHING);
      else output.progress(NOTHING);
      return;
    }
    String key = deployment.release().deploymentKey();
    var report = new ReleaseReport(status(key));
    requireNotRejected(report);
    StatusReport.warn(report.status().warnings(), output);
    if (isQuiet) output.say("%s", key);
    if (isQuiet || output.isJson()) return;
    report.printMembers(output);
    if (key.equals(deployment.deploymentKey()))
      output.say("Staged release %s, which gets no instances yet. Next:", key);
    else
      output.say(
          "Nothing new was staged: release %s has the same files, and is %s. Next:",
          key, Output.words(report.status().state()));
    output.say("  %s", report.next());
  }

  private Release status(String key) {
    try {
      return new Release(server.get("/releases/" + key));
    } catch (Problem e) {
      throw new Problem(
          "The files are release %s, but its state is unknown. Run the command again. %s"
              .formatted(key, e.getMessage()),
          e);
    }
  }

  /// A pipeline that is run again must not release the same fault again.
  private static void requireNotRejected(ReleaseReport report) {
    if (!report.isStopped() && !report.status().state().equals("ROLLED_BACK")) return;
    String confirm =
        report.isStopped()
            ? "confirm the stop with '%s', and ".formatted(report.command("rollback"))
            : "";
    throw new Problem(
        "Nothing was staged: the files are those of release %s, which %s. Correct them. To release them as they are, %srun '%s --percent 5'"
            .formatted(
                report.status().deploymentKey(),
                report.isStopped() ? "the guard has stopped" : "was rolled back",
                confirm,
                report.command("roll-out")));
  }

  /// Says what `--staged` has staged, and names the next command.
  public void report(Deployment deployment) {
    if (output.isJson()) return;
    if (!deployment.isStaged()) {
      output.say(NOTHING);
      return;
    }
    List<DeployedProcess> processes =
        deployment.deployments().stream()
            .filter(Deployed::hasProcessDefinition)
            .map(Deployed::processDefinition)
            .toList();
    ReleaseReport release = releaseOf(deployment, processes);
    for (DeployedProcess each : processes) {
      var process = new ProcessName(each.processDefinitionId(), deployment.tenantId());
      long version = each.processDefinitionVersion();
      String text =
          deployment.unchangedKeys().contains(each.processDefinitionKey())
              ? "Nothing new was staged: version %d of %s has the same files"
                  .formatted(version, process.id())
              : "Staged version %d of %s, which gets no instances yet"
                  .formatted(version, process.id());
      if (release != null) output.say("%s", text);
      else output.say("%s. Next:%n  %s", text, next(process, version));
    }
    if (release == null) return;
    output.say("Next:%n  %s", release.next());
    StatusReport.warn(release.status().warnings(), output);
  }

  /// The deployment that has the staged versions; `null` if the user may not read it.
  private @Nullable ReleaseReport releaseOf(
      Deployment deployment, List<DeployedProcess> processes) {
    try {
      String key = deployment.deploymentKey();
      // A deployment of unchanged files has a new key, but no versions.
      if (!deployment.unchangedKeys().isEmpty() && !processes.isEmpty()) {
        DeployedProcess first = processes.getFirst();
        var process = new ProcessName(first.processDefinitionId(), deployment.tenantId());
        for (WithheldVersion each : process.status(server).withheldVersions())
          if (each.version() == first.processDefinitionVersion() && each.hasDeploymentKey())
            key = each.deploymentKey();
      }
      return new ReleaseReport(status(key));
    } catch (Problem _) {
      return null;
    }
  }

  private String next(ProcessName process, long version) {
    String rollOut =
        process.command("process set-rollout", "--version %d --percent 5".formatted(version));
    String promote = process.command("process promote", "--version " + version);
    RolloutStatus status;
    try {
      status = process.status(server);
    } catch (Problem _) {
      // The deployment has succeeded, also for a user who may not read the process.
      return version == 1 ? promote : rollOut;
    }
    if (!status.hasDefaultVersion()) return promote;
    boolean isReleased =
        status.rollout().version() == version || status.defaultVersion().version() == version;
    return isReleased ? process.command("process show-rollout", "") : rollOut;
  }
}
