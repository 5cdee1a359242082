package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeletion;
import io.skep.domain.engine.process.deployment.DeploymentEvent.DecisionDeleted;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeleted;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ResourceDeleted;
import io.skep.domain.engine.process.deployment.DeploymentEvent.VersionDeleted;
import java.util.List;

/// Deletes versions of what was deployed on every partition.
final class Deletions {
  private Deletions() {}

  static void delete(DeleteResource command, RolloutEffects effects, Turn turn) {
    long resourceKey = command.resourceKey();
    ProcessDefinition definition = turn.state().processes().get(resourceKey);
    DeployedResource resource = turn.state().resources().get(resourceKey);
    boolean isVisible =
        (definition != null && turn.sender().sees(definition.tenantId()))
            || (resource != null && turn.sender().sees(resource.tenantId()));
    if (!isVisible) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to delete resource but no resource found with key `%d`".formatted(resourceKey));
      return;
    }
    int running = turn.state().elements().countInstances(resourceKey);
    if (running > 0 && !drains(command, turn)) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to delete the resource with key '%d', but %d of its instances are still running"
              .formatted(resourceKey, running));
      return;
    }
    long key = turn.nextKey();
    take(resourceKey, turn);
    String tenantId = definition == null ? resource.tenantId() : definition.tenantId();
    turn.append(new ResourceDeleted(key, resourceKey, tenantId));
    Distributions.begin(
        key, new Answer.Done(key), List.of(new DistributeDeletion(resourceKey)), turn);
    // After the deletion, so that no partition releases the version in between.
    Deployments.updateRollouts(
        state -> Withholding.afterDeletion(!turn.replays(Replayed.NO_RELEASES), state),
        effects,
        turn);
  }

  private static boolean drains(DeleteResource command, Turn turn) {
    if (turn.replays(Replayed.DELETION_IGNORES_ITS_MODE))
      return !turn.replays(Replayed.NO_DRAINING_VERSIONS);
    return command.drains() || UpgradeOrigin.of(turn.state()).rules() != ModelRules.RELEASE_0_4;
  }

  /// Deletes a version on this partition. Its running instances continue.
  static void take(long resourceKey, Turn turn) {
    ProcessDefinition definition = turn.state().processes().get(resourceKey);
    if (definition != null)
      delete(definition, turn.state().elements().countInstances(resourceKey), turn);
    DeployedResource resource = turn.state().resources().get(resourceKey);
    if (resource == null) return;
    for (DeployedDecision decision : resource.decisions())
      turn.append(new DecisionDeleted(decision, resource));
    turn.append(new VersionDeleted(resource));
  }

  private static void delete(ProcessDefinition definition, int running, Turn turn) {
    if (!Deployments.isLatest(definition, turn)) {
      turn.append(new ProcessDeleted(definition, running));
      return;
    }
    // Looked up first, because the subscriptions load their definition by its key.
    var waiting = StartSubscriptions.of(definition, turn);
    turn.append(new ProcessDeleted(definition, running));
    waiting.renew(true, turn);
  }
}
