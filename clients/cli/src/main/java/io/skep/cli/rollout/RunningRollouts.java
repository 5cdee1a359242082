package io.skep.cli.rollout;

import io.skep.api.model.Deployed;
import io.skep.api.model.Deployment;
import io.skep.api.model.RolloutStatus;
import io.skep.api.model.RolloutStatusList;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;

/// The rollouts that run before a plain deployment to a cluster with release 0.5, whose response
/// does not say which it ends.
///
/// @param failure why they could not be read; empty if they could, or need not be
public record RunningRollouts(List<RolloutStatus> statuses, String failure) {
  public static final RunningRollouts NONE = new RunningRollouts(List.of(), "");

  /// Reads those that the user may read. Has none if the server warns itself, or has no rollouts.
  ///
  /// @throws Problem if the server rejects the credentials, which a second attempt would repeat
  public static RunningRollouts read(Server server) {
    if (hasReleases(server)) return NONE;
    try {
      List<RolloutStatus> all = new RolloutStatusList(server.get("/rollouts")).items();
      return new RunningRollouts(
          all.stream().filter(each -> new StatusReport(each).isRunning()).toList(), "");
    } catch (Problem e) {
      if (e instanceof Problem.Refusal refusal && refusal.isNotFound()) return NONE;
      return new RunningRollouts(List.of(), String.valueOf(e.getMessage()));
    }
  }

  private static boolean hasReleases(Server server) {
    try {
      server.get("/staging-policies");
      return true;
    } catch (Problem e) {
      if (e instanceof Problem.Refusal refusal && refusal.isUnauthenticated()) throw e;
      return false;
    }
  }

  /// Prints a warning for each rollout whose process has a new default version.
  public void warnOfEnded(Deployment deployment, Output output) {
    if (!failure.isEmpty())
      output.warn("Warning: cannot check whether this deployment has ended a rollout. " + failure);
    for (Deployed each : deployment.deployments()) {
      var definition = each.processDefinition();
      if (deployment.unchangedKeys().contains(definition.processDefinitionKey())) continue;
      var process = new ProcessName(definition.processDefinitionId(), deployment.tenantId());
      for (RolloutStatus status : statuses) {
        if (!process.equals(new ProcessName(status.processDefinitionId(), status.tenantId())))
          continue;
        output.warn(
            "Warning: this deployment has ended the rollout of version %d of %s. Version %d gets all new instances. To return to the earlier default:"
                .formatted(
                    status.rollout().version(),
                    process.id(),
                    definition.processDefinitionVersion()));
        String earlier = "--to-version " + status.defaultVersion().version();
        output.warn("  " + process.command("process rollback", earlier));
      }
    }
  }
}
