package io.skep.domain.engine.process.deployment.rollout;

import org.jspecify.annotations.Nullable;

/// A deployment that is staged, rolled out, promoted and rolled back as a whole. A plain deployment
/// of its files does not overrule that. Other deployments have no such entry.
///
/// @param size how many processes and other files it had when it became a release
/// @param isRolledBack whether a rollback or the guard has taken it out of use, and no command has
///   resumed it
/// @param rollout `null` if there is none. Its version is 0, and it counts the instances of other
///   processes that need one of the members. Each member process with a default version has a
///   rollout with the same terms
public record Release(
    long deploymentKey,
    String tenantId,
    int size,
    boolean isRolledBack,
    @Nullable Rollout rollout) {

  /// The rollout; `null` if there is none, or the guard has stopped it.
  public @Nullable Rollout running() {
    return rollout != null && rollout.isRunning() ? rollout : null;
  }

  /// Whether the guard has stopped it, and no rollback has confirmed that.
  public boolean isStopped() {
    return rollout != null && !rollout.isRunning();
  }

  /// A copy in another state.
  public Release with(boolean rolledBack, @Nullable Rollout other) {
    return new Release(deploymentKey, tenantId, size, rolledBack, other);
  }
}
