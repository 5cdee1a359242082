package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ReleaseMembers;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.ReleaseChoices.Terms;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.ReleaseState;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the reasons why a deployment cannot be released or rolled back as a whole. Each method
/// returns the message of the rejection, or `null`.
final class ReleaseConflicts {
  private final long key;
  private final List<ReleaseMember> members;
  private final Rollouts rollouts;
  private final Turn turn;
  private final State state;

  /// The members of the other deployments that have a rollout, running or stopped.
  private final Map<Long, List<ReleaseMember>> others;

  ReleaseConflicts(long key, List<ReleaseMember> members, Turn turn) {
    this.key = key;
    this.members = members;
    this.turn = turn;
    state = turn.state();
    rollouts = Rollouts.of(state);
    others =
        ReleaseMembers.of(other -> other != key && rollouts.hasRollout(other), rollouts, state);
  }

  /// Whether new instances may get it, by a promotion or a rollout.
  @Nullable String ofRelease() {
    for (ReleaseMember member : members)
      if (member.isSuperseded())
        return "Release %d has version %d of %s, but the newer version %d is the default. Stage its files again, or roll back the newer release."
            .formatted(key, member.version(), member.label(), member.otherVersion());
    Release release = rollouts.release(key);
    if (release != null && release.size() != members.size())
      return "Some versions of release %d were deleted. Stage its files again.".formatted(key);
    if (stateOf(key, members) == ReleaseState.STOPPED_BY_GUARD)
      return "The guard has stopped release %d. Confirm that with 'skep release rollback %d' before you release it again."
          .formatted(key, key);
    String problem = ofStoppedFiles();
    return problem != null ? problem : ofRunning(members);
  }

  /// Whether it has a changed file of a deployment that the guard has stopped.
  @Nullable String ofStoppedFiles() {
    for (Map.Entry<Long, List<ReleaseMember>> other : others.entrySet()) {
      if (stateOf(other.getKey(), other.getValue()) != ReleaseState.STOPPED_BY_GUARD) continue;
      for (ReleaseMember stopped : other.getValue())
        for (ReleaseMember member : members)
          if (member.hasIdOf(stopped)
              && !stopped.isDefault()
              && ReleaseMembers.isAlike(member, stopped.key(), state)
              && ReleaseMembers.isChanged(stopped, state))
            return "The guard has stopped release %d, which has the same change of %s. Confirm that with 'skep release rollback %d' before you release it again."
                .formatted(other.getKey(), member.label(), other.getKey());
    }
    return null;
  }

  /// Whether a running rollout of another deployment is about one of these members.
  private @Nullable String ofRunning(List<ReleaseMember> own) {
    for (Map.Entry<Long, List<ReleaseMember>> other : others.entrySet()) {
      long otherKey = other.getKey();
      if (stateOf(otherKey, other.getValue()) != ReleaseState.ROLLING_OUT) continue;
      String shared = shared(own, other.getValue());
      if (shared != null)
        return "Release %d is being rolled out, and also has %s. Promote it or roll it back first."
            .formatted(otherKey, shared);
    }
    return null;
  }

  /// Whether a release is being rolled out that has one of the files of this deployment.
  @Nullable String ofRunningRelease() {
    var rolling = new ArrayList<ReleaseMember>();
    others.forEach(
        (otherKey, all) -> {
          if (rollouts.runningOfRelease(otherKey) != null) rolling.addAll(all);
        });
    return shared(members, rolling) == null ? null : ofRunning(members);
  }

  private @Nullable String shared(List<ReleaseMember> own, List<ReleaseMember> theirs) {
    var decisions = new HashSet<String>();
    for (ReleaseMember other : theirs) {
      if (other.isDefault() || !other.tenantId().equals(members.getFirst().tenantId())) continue;
      for (ReleaseMember member : own) if (member.hasIdOf(other)) return member.label();
      decisions.addAll(ReleaseMembers.decisionIds(other, state));
    }
    for (ReleaseMember member : own)
      for (String id : ReleaseMembers.decisionIds(member, state))
        if (decisions.contains(id)) return "decision '%s'".formatted(id);
    return null;
  }

  /// Whether a rollout with these terms keeps each instance in one release.
  ///
  /// @param running its present rollout as a release; `null` if it has none
  @Nullable String ofRollout(@Nullable Rollout running, Terms terms) {
    if (running != null)
      return running.condition().equals(terms.condition()) ? null : ofStarts(terms);
    if (!rollouts.hidesFilesOf(key, null))
      return switch (stateOf(key, members)) {
        case RELEASED -> "Release %d is already the default.".formatted(key);
        case SUPERSEDED -> ofRelease();
        default ->
            "Some processes of release %d are already the default, so instances would mix releases. Promote it, or roll it back first."
                .formatted(key);
      };
    String problem = ofRelease();
    if (problem != null) return problem;
    if (members.stream().allMatch(each -> each.otherKey() == 0))
      return "Release %d has only new processes and files, so the other instances would have no version. Promote it."
          .formatted(key);
    long ownRollouts =
        members.stream()
            .filter(ReleaseMember::isProcess)
            .filter(
                each -> rollouts.process(each.id(), each.tenantId()).rolloutOf(each.key()) != null)
            .count();
    if (ownRollouts > 1)
      return "Several processes of release %d have their own rollouts, which have chosen different business IDs. Promote it, or roll it back first."
          .formatted(key);
    return ofStarts(terms);
  }

  private @Nullable String ofStarts(Terms terms) {
    var processIds = new HashSet<String>();
    for (ReleaseMember member : members) if (member.isProcess()) processIds.add(member.id());
    for (ReleaseMember member : members) {
      String problem = null;
      if (member.needsRollout())
        problem =
            StartConflicts.of(
                state.processes().get(member.otherKey()),
                state.processes().get(member.key()),
                terms.condition(),
                turn);
      else if (member.kind() == ResourceKind.FORM && ReleaseMembers.isChanged(member, state))
        problem = StartConflicts.ofForm(state.resources().get(member.key()), processIds, turn);
      if (problem != null) return problem;
    }
    return null;
  }

  /// Whether a deployment that is not withheld as a whole can be rolled back.
  @Nullable String ofRollback() {
    List<ReleaseMember> defaults = members.stream().filter(ReleaseMember::isDefault).toList();
    if (defaults.isEmpty() && !rollouts.withholdsPartOf(key))
      return "Later deployments have replaced all of release %d, so a rollback would change nothing. Roll back the latest one."
          .formatted(key);
    if (members.stream().allMatch(each -> each.otherKey() == 0))
      return "Release %d has no earlier versions to return to. Deploy a correction, or pause its processes."
          .formatted(key);
    return ofRunning(defaults);
  }

  /// The setting in which the stopped deployments with one of these members are releases. A later
  /// release ends their stops, but must not end their protection.
  Rollouts protectingStopped() {
    Rollouts next = rollouts;
    for (Map.Entry<Long, List<ReleaseMember>> other : others.entrySet()) {
      long otherKey = other.getKey();
      List<ReleaseMember> theirs = other.getValue();
      if (rollouts.release(otherKey) == null
          && rollouts.protects(otherKey)
          && shared(members, theirs) != null)
        next =
            next.with(
                new Release(otherKey, theirs.getFirst().tenantId(), theirs.size(), true, null));
    }
    return next;
  }

  private ReleaseState stateOf(long deploymentKey, List<ReleaseMember> own) {
    return ReleaseState.of(deploymentKey, own, rollouts);
  }
}
