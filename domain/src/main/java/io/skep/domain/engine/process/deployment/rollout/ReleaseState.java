package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.encoding.Numbered;
import java.util.List;

/// How far a deployment is released.
public enum ReleaseState implements Numbered {
  /// It is withheld, and has no rollout.
  STAGED(1),
  ROLLING_OUT(2),
  /// The guard has rolled it back, and no rollback has confirmed that.
  STOPPED_BY_GUARD(3),
  ROLLED_BACK(4),
  /// Nothing of it is withheld, and at least one member is the default.
  RELEASED(5),
  /// Commands for single processes have released some of its processes, and withhold others.
  PARTLY_RELEASED(6),
  /// A later deployment has replaced all its members, or one of them while it was staged.
  SUPERSEDED(7);

  private final int number;

  ReleaseState(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  /// The state of a deployment.
  public static ReleaseState of(long deploymentKey, List<ReleaseMember> members, Rollouts all) {
    Release release = all.release(deploymentKey);
    boolean isRolledBack = release != null && release.isRolledBack();
    boolean isStopped = release != null && release.isStopped();
    boolean isRunning = release != null && release.running() != null;
    boolean withholdsProcess = false;
    for (ReleaseMember member : members) {
      if (!member.isProcess()) continue;
      ProcessRelease process = all.process(member.id(), member.tenantId());
      WithheldVersion entry = process.find(member.version(), deploymentKey);
      withholdsProcess |= entry != null;
      isRolledBack |= entry != null && entry.isRolledBack();
      Rollout rollout = process.rolloutOf(member.key());
      isRunning |= rollout != null && rollout.isRunning();
      isStopped |= rollout != null && !rollout.isRunning();
    }
    if (isStopped) return STOPPED_BY_GUARD;
    if (isRunning) return ROLLING_OUT;
    if (all.hidesFilesOf(deploymentKey, null)) {
      if (isRolledBack) return ROLLED_BACK;
      return members.stream().anyMatch(ReleaseMember::isSuperseded) ? SUPERSEDED : STAGED;
    }
    if (members.stream().noneMatch(ReleaseMember::isDefault)) return SUPERSEDED;
    return withholdsProcess ? PARTLY_RELEASED : RELEASED;
  }
}
