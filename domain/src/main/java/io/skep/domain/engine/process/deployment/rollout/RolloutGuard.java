package io.skep.domain.engine.process.deployment.rollout;

/// The limit at which a rollout stops by itself.
///
/// @param maxShare by how much the share of instances with an incident, or of stalled instances,
///   may be higher in the candidate than in the default version; in hundredths of a percent, from 0
///   to 9,999
/// @param minInstances how many instances of the candidate must have got that far before the limit
///   applies, 1 or more
public record RolloutGuard(int maxShare, int minInstances) {
  /// The rule with [io.skep.domain.engine.Replayed#GUARD_WITHOUT_COMPARISON]; see [GuardVerdict].
  public boolean isExceededBy(RolloutFigures figures) {
    return figures.instances() >= minInstances
        && figures.withIncidents() * Rollout.ALL > figures.instances() * maxShare;
  }
}
