package io.skep.domain.engine.process.deployment.rollout;

/// The limit at which a rollout stops by itself.
///
/// @param maxShare of the candidate's instances that may have had an incident, in hundredths of a
///   percent, from 0 to 9,999
/// @param minInstances how many instances the candidate must have before the limit applies, 1 or
///   more
public record RolloutGuard(int maxShare, int minInstances) {
  /// Whether these counts exceed the limit.
  public boolean isExceededBy(RolloutFigures figures) {
    return figures.instances() >= minInstances
        && figures.withIncidents() * Rollout.ALL > figures.instances() * maxShare;
  }
}
