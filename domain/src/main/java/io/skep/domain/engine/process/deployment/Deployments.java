package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeploymentCommand.*;
import io.skep.domain.engine.process.deployment.DeploymentEvent.*;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.List;
import java.util.function.Function;

/// Deploys files on every partition.
public final class Deployments {
  private Deployments() {}

  public static void process(DeploymentCommand command, RolloutEffects effects, Turn turn) {
    switch (command) {
      case DeployResources deploy -> deploy(deploy, effects, turn);
      case DistributeDeployment deployment -> take(deployment, turn);
      case DistributeResources(_, var resources) -> take(resources, turn);
      case DeleteResource delete -> Deletions.delete(delete, effects, turn);
      case DistributeDeletion(long key) -> Deletions.take(key, turn);
      case NoteDelivery(int partitionId, long upToNumber) ->
          Distributions.noteDelivery(partitionId, upToNumber, turn);
      case EndDistribution(long key) -> Distributions.end(key, turn);
      case RaiseUpgradeOrigin raise -> UpgradeOrigin.raise(raise, turn);
    }
  }

  private static void deploy(DeployResources command, RolloutEffects effects, Turn turn) {
    if (command.resources().isEmpty()) {
      turn.reject(
          Reason.INVALID_ARGUMENT, "Expected to deploy at least one resource, but none given");
      return;
    }
    var rules = new RulesChoice(command.fileRules(), command.tenantId(), turn);
    var files = DeploymentFiles.read(command.resources(), rules, turn);
    String problems = files.problems().isEmpty() ? rules.contradictions(files) : files.problems();
    if (!problems.isEmpty()) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected to deploy new resources, but encountered the following errors:" + problems);
      return;
    }
    if (files.isLater()) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected to deploy new resources, but there are elements that are not supported");
      return;
    }
    if (command.isStaged() && !command.isRelease() && files.processes().isEmpty()) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "A staged deployment needs a process, because forms and decisions are released with it. Add the process that uses these files, or stage them as a release.");
      return;
    }
    new DeploymentAcceptance(command, files, rules, effects, turn).run();
  }

  static void updateRollouts(Function<State, Rollouts> update, RolloutEffects effects, Turn turn) {
    Rollouts before = Rollouts.of(turn.state());
    if (before.equals(Rollouts.NONE)) return;
    Rollouts next = update.apply(turn.state());
    if (!next.equals(before)) effects.publish(next, turn);
  }

  static void add(ProcessDefinition definition, Turn turn) {
    turn.append(new ProcessDeployed(definition));
    if (isLatest(definition, turn)) StartSubscriptions.of(definition, turn).renew(false, turn);
  }

  static boolean isLatest(ProcessDefinition definition, Turn turn) {
    ProcessDefinition latest =
        turn.state().processes().latest(definition.bpmnProcessId(), definition.tenantId());
    return latest == definition;
  }

  static void add(DeployedResource resource, Turn turn) {
    turn.append(new VersionDeployed(resource));
    for (DeployedDecision decision : resource.decisions())
      turn.append(new DecisionDeployed(decision, resource));
  }

  /// Whether the versions of a file's processes store it once.
  static boolean shareFile(List<ProcessModel> processesOfFile, Turn turn) {
    return processesOfFile.size() > 1 && !turn.replays(Replayed.FILES_STORED_FOR_EACH_PROCESS);
  }

  private static void take(DistributeDeployment deployment, Turn turn) {
    Resource file = null;
    List<ProcessModel> models = null;
    for (DeployedProcess process : deployment.processes()) {
      if (file == null || process.resource().content().length > 0) {
        file = turn.reader().share(process.resource());
        models = null;
      }
      if (turn.state().processes().get(process.key()) != null) continue;
      if (models == null) models = StoredProcess.modelsOf(file, turn.reader());
      ProcessModel model = StoredProcess.modelOf(process, models);
      long deploymentKey = deployment.deploymentKey();
      add(
          new ProcessDefinition(process.with(file), model, deploymentKey, shareFile(models, turn)),
          turn);
    }
  }

  private static void take(List<DeployedResource> resources, Turn turn) {
    for (DeployedResource resource : resources) {
      if (turn.state().resources().get(resource.key()) == null)
        add(resource.sharedBy(turn.reader()), turn);
    }
  }
}
