package io.skep.domain.engine.process.deployment.rollout;

/// A process version that cannot be the default, because it is staged or was rolled back.
///
/// @param deploymentKey 0 if it is not known. A forced recovery can reuse a version number, but not
///   this key
/// @param wasReleased whether it has ever been the default
/// @param isRolledBack whether a rollback has taken it out of use, as the default or as a
///   candidate, and no rollout has resumed it. A command must then name it
/// @param isOutdated whether the default version's file was staged after it. A command must then
///   name it too
public record WithheldVersion(
    int version,
    long deploymentKey,
    boolean wasReleased,
    boolean isRolledBack,
    boolean isOutdated) {

  /// A copy that is outdated, or is not.
  public WithheldVersion outdated(boolean outdated) {
    return new WithheldVersion(version, deploymentKey, wasReleased, isRolledBack, outdated);
  }
}
