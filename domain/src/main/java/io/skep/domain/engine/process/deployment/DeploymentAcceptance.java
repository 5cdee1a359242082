package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.KnownContent.Decision;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice.Kind;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Carries out a valid deployment on partition 1: finds or creates its versions, stages them if it
/// must, and distributes them.
@NullMarked
final class DeploymentAcceptance {
  private final DeployResources command;
  private final DeploymentFiles files;
  private final RolloutEffects effects;
  private final Turn turn;
  private final Versioning byDefault;

  /// It is drawn once nothing can be rejected.
  private final long deploymentKey;

  private final List<ReleaseNotice> notices = new ArrayList<>();

  DeploymentAcceptance(
      DeployResources command,
      DeploymentFiles files,
      RulesChoice rules,
      RolloutEffects effects,
      Turn turn) {
    this.command = command;
    this.files = files;
    this.effects = effects;
    this.turn = turn;
    deploymentKey = turn.lastKey() + 1;
    byDefault = new Versioning(deploymentKey, command.tenantId(), false, rules, turn);
  }

  void run() {
    boolean mayBeKnown =
        !turn.replays(Replayed.NO_RELEASES)
            && (command.isRelease() || !Rollouts.of(turn.state()).equals(Rollouts.NONE));
    Decision decision =
        mayBeKnown ? new KnownContent(files, byDefault).decide(command, deploymentKey) : null;
    if (decision == null) runUnprotected();
    else run(decision);
  }

  private void runUnprotected() {
    boolean isDefault = byDefault.isUnchanged(files);
    boolean stages = command.isStaged() && !isDefault;
    Versioning versioning = stages ? byDefault.includingWithheld() : byDefault;
    boolean unchanged = isDefault || (stages && versioning.isUnchanged(files));
    Rollouts next = Rollouts.of(turn.state());
    if (stages && !unchanged) next = staging();
    else if (stages) next = Withholding.outdating(files, command.tenantId(), false, next);
    if (!begin(next, stages && !unchanged)) return;
    if (unchanged) finish(versioning.found(files), stages, false);
    else finish(versioning.deploy(files), stages, false);
  }

  private void run(Decision decision) {
    Rollouts next = Rollouts.of(turn.state());
    ReleaseNotice notice = decision.notice();
    boolean stages = notice != null && notice.kind() != Kind.IGNORED;
    boolean isNew = decision.keys().isEmpty();
    if (isNew) next = staging();
    if (notice != null && stages && next.release(notice.deploymentKey()) == null) {
      int size = files.processes().size() + files.resources().size();
      next = next.with(new Release(notice.deploymentKey(), command.tenantId(), size, false, null));
    }
    if (notice == null && command.isStaged())
      next = Withholding.outdating(files, command.tenantId(), true, next);
    if (!begin(next, isNew)) return;
    if (notice != null) notices.add(notice);
    if (isNew) finish(byDefault.deploy(files), true, false);
    else finish(byDefault.found(files, decision.keys()), stages, true);
  }

  private Rollouts staging() {
    return Withholding.staging(files.processes(), deploymentKey, command.tenantId(), turn.state());
  }

  /// Draws the key. Each partition must withhold the versions before it gets them.
  ///
  /// @return `false` if the deployment was rejected
  private boolean begin(Rollouts next, boolean withholdsMore) {
    if (withholdsMore && next.isTooLarge()) {
      turn.reject(Withholding.TOO_MANY);
      return false;
    }
    turn.nextKey();
    if (!next.equals(Rollouts.of(turn.state()))) effects.publish(next, turn);
    return true;
  }

  /// @param keepsDeployments whether the versions are sent with the keys of their own deployments,
  ///   by which a partition that lacks them knows whether to withhold them
  private void finish(Versioning.Deployed deployed, boolean isStaged, boolean keepsDeployments) {
    List<DeployedProcess> processes = deployed.processes();
    List<DeployedResource> resources = deployed.resources();
    String tenantId = command.tenantId();
    turn.append(
        new ResourcesDeployed(
            deploymentKey, processes, resources, tenantId, turn.sender().username()));
    Rollouts before = Rollouts.of(turn.state());
    Deployments.updateRollouts(state -> ReleaseUpkeep.valid(before, state), effects, turn);
    if (!turn.replays(Replayed.NO_RELEASES))
      notices.addAll(ReleaseUpkeep.ended(before, Rollouts.of(turn.state())));
    for (ReleaseNotice notice : notices)
      if (notice.kind() != Kind.STAGED) effects.audit(notice, tenantId, turn);
    var answer =
        new Answer.ResourcesDeployed(
            deploymentKey,
            processes.stream().map(DeployedProcess::withoutContent).toList(),
            tenantId,
            resources.stream().map(DeployedResource::withoutContent).toList(),
            isStaged,
            command.wantsNotices() ? List.copyOf(notices) : List.of());
    // Unchanged files are sent too, so that deploying again repairs a partition that has refused
    // them. Once they are acknowledged, so is all that went before them.
    List<Command> messages =
        keepsDeployments
            ? messagesByDeployment(processes, resources)
            : Distributions.messages(deploymentKey, processes, resources, turn);
    Distributions.begin(deploymentKey, answer, messages, turn);
  }

  private List<Command> messagesByDeployment(
      List<DeployedProcess> processes, List<DeployedResource> resources) {
    var byDeployment = new TreeMap<Long, List<DeployedProcess>>();
    for (DeployedProcess process : processes) {
      long own = turn.state().processes().stored(process.key()).deploymentKey();
      byDeployment.computeIfAbsent(own, _ -> new ArrayList<>()).add(process);
    }
    var messages = new ArrayList<Command>();
    byDeployment.forEach(
        (key, own) -> messages.addAll(Distributions.messages(key, own, List.of(), turn)));
    messages.addAll(Distributions.messages(deploymentKey, List.of(), resources, turn));
    return messages;
  }
}
