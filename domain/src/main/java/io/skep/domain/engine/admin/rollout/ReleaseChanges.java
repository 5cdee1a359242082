package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.admin.rollout.RolloutChanges.conflict;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ReleaseMembers;
import io.skep.domain.engine.process.deployment.Withholding;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.ReleaseChoices;
import io.skep.domain.engine.process.deployment.rollout.ReleaseChoices.Terms;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.ReleaseState;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ChangeDeployment;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.SetStagingPolicy;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.deployment.rollout.StagingPolicy;
import io.skep.domain.engine.process.deployment.rollout.WithheldDeployment;
import io.skep.domain.engine.process.deployment.rollout.WithheldVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides one command that rolls out, promotes or rolls back a deployment, on partition 1. Each
/// makes one change of the setting, so a partition never has a part of a release.
final class ReleaseChanges {
  private final long key;
  private final List<ReleaseMember> members;
  private final Rollouts before;
  private final Release release;
  private final ReleaseConflicts conflicts;
  private final Turn turn;

  private ReleaseChanges(long key, List<ReleaseMember> members, Turn turn) {
    this.key = key;
    this.members = members;
    this.turn = turn;
    before = Rollouts.of(turn.state());
    Release stored = before.release(key);
    release =
        stored != null
            ? stored
            : new Release(key, members.getFirst().tenantId(), members.size(), false, null);
    conflicts = new ReleaseConflicts(key, members, turn);
  }

  static @Nullable Rejection decide(ChangeDeployment command, Turn turn) {
    long key = command.deploymentKey();
    List<ReleaseMember> members = ReleaseMembers.of(key, turn.state());
    if (members.isEmpty() || !turn.sender().sees(members.getFirst().tenantId()))
      return DeploymentStatus.notFound(key);
    var changes = new ReleaseChanges(key, members, turn);
    return switch (command) {
      case RollOutRelease rollOut -> changes.rollOut(rollOut);
      case PromoteRelease _ -> changes.promote();
      case RollBackRelease _ -> changes.rollBack();
    };
  }

  static @Nullable Rejection setPolicy(SetStagingPolicy command, Turn turn) {
    String id = command.bpmnProcessId();
    String tenantId = command.tenantId();
    Rollouts before = Rollouts.of(turn.state());
    boolean isKnown =
        before.hasPolicy(id, tenantId) || !turn.state().processes().listed(id, tenantId).isEmpty();
    if (!turn.sender().sees(tenantId) || !isKnown)
      return new Rejection(
          Rejection.Reason.NOT_FOUND, "Process '%s' is not deployed.".formatted(id));
    var policy = new StagingPolicy(tenantId, id);
    var policies = new ArrayList<>(before.policies());
    policies.removeIf(each -> each.name().equals(policy.name()));
    if (command.isStaging()) policies.add(policy);
    return RolloutChanges.change(before.withPolicies(policies), command.isStaging(), turn);
  }

  private @Nullable Rejection promote() {
    ReleaseState now = ReleaseState.of(key, members, before);
    if (now != ReleaseState.RELEASED) {
      String problem = conflicts.ofRelease();
      if (problem != null) return conflict(problem);
    }
    var processes = new ArrayList<>(before.processes());
    for (ReleaseMember member : members) {
      if (!member.isProcess() || member.isDefault() || member.isSuperseded()) continue;
      ProcessRelease process = processOf(member);
      var withheld = new ArrayList<>(process.withheld());
      withheld.removeIf(each -> each.version() == member.version());
      processes.add(process.withholding(List.copyOf(withheld)).with(null));
    }
    var deployments = new ArrayList<>(before.deployments());
    deployments.removeIf(each -> each.key() == key);
    Rollouts next = conflicts.protectingStopped().with(processes, deployments);
    return change(next.with(release.with(false, null)), false);
  }

  private @Nullable Rejection rollBack() {
    boolean isWithheld = before.hidesFilesOf(key, null);
    String problem = isWithheld ? null : conflicts.ofRollback();
    if (problem != null) return conflict(problem);
    var processes = new ArrayList<>(before.processes());
    for (ReleaseMember member : members) {
      if (!member.isProcess()) continue;
      ProcessRelease process = processOf(member);
      if (process.rolloutOf(member.key()) != null) process = process.with(null);
      var withheld = new ArrayList<>(process.withheld());
      // A process without another version stays available.
      if (process.find(member.version(), key) == null && member.otherKey() != 0 && !isWithheld)
        withheld.add(new WithheldVersion(member.version(), key, true, true, false));
      withheld.sort(Comparator.comparingInt(WithheldVersion::version));
      processes.add(process.withholding(List.copyOf(withheld)).marking(member.version(), true));
    }
    var deployments = new ArrayList<>(before.deployments());
    if (!isWithheld) deployments.add(new WithheldDeployment(key, true));
    Rollouts next = before.with(processes, deployments).with(release.with(true, null));
    return change(isWithheld ? next : protectingRestored(next), !isWithheld);
  }

  /// Makes releases of the deployments that a rollback returns to, so that what they have replaced
  /// is protected again.
  private Rollouts protectingRestored(Rollouts value) {
    State state = turn.state();
    var keys = new HashSet<Long>();
    for (ReleaseMember member : members) {
      if (!member.isDefault() || member.otherKey() == 0) continue;
      keys.add(
          member.isProcess()
              ? state.processes().get(member.otherKey()).deploymentKey()
              : state.resources().get(member.otherKey()).deploymentKey());
    }
    var releases = new ArrayList<>(value.releases());
    ReleaseMembers.of(each -> keys.contains(each) && value.release(each) == null, value, state)
        .forEach(
            (each, own) ->
                releases.add(new Release(each, release.tenantId(), own.size(), false, null)));
    return value.withReleases(releases);
  }

  private @Nullable Rejection rollOut(RollOutRelease command) {
    Rollout running = ReleaseChoices.runningOf(key, members, before);
    Terms terms = ReleaseChoices.termsOf(command, running);
    String problem = RolloutChanges.problemOf(terms, turn);
    if (problem != null) return new Rejection(Rejection.Reason.INVALID_ARGUMENT, problem);
    problem = conflicts.ofRollout(release.running(), terms);
    if (problem != null) return conflict(problem);
    if (running == null && RolloutChanges.isAtLimit(turn)) return RolloutChanges.TOO_MANY_RUNNING;

    // The keys are drawn once nothing can be rejected.
    long lastKey = turn.lastKey();
    var processes = new ArrayList<>(before.processes());
    var ids = new ArrayList<Long>();
    for (ReleaseMember member : members) {
      if (!member.isProcess()) continue;
      ProcessRelease process = processOf(member).marking(member.version(), false);
      if (member.needsRollout()) {
        Rollout own = process.rolloutOf(member.key());
        long id = own != null ? own.id() : ++lastKey;
        ids.add(id);
        process =
            process.with(
                RolloutChanges.rollout(
                    id, member.version(), member.key(), member.otherKey(), key, own, terms, turn));
      }
      processes.add(process);
    }
    Rollout own = release.running();
    long id = own != null ? own.id() : ++lastKey;
    ids.add(id);
    // The rollout of a single process keeps its business IDs when it becomes that of its release.
    long seed = running != null ? running.candidateKey() : key;
    Rollout rollout = RolloutChanges.rollout(id, 0, seed, 0, key, running, terms, turn);
    Rollouts next =
        conflicts
            .protectingStopped()
            .with(processes, before.deployments())
            .with(release.with(false, rollout));
    if (next.isTooLarge() && own == null) return Withholding.TOO_MANY;
    while (turn.lastKey() < lastKey) turn.nextKey();
    Rejection rejection = change(next, false);
    // A new or stricter guard applies to the instances so far.
    for (long each : ids) GuardChecks.check(each, turn);
    return rejection;
  }

  private ProcessRelease processOf(ReleaseMember member) {
    return before.process(member.id(), member.tenantId());
  }

  private @Nullable Rejection change(Rollouts next, boolean mayGrow) {
    return RolloutChanges.change(next, mayGrow, turn);
  }
}
