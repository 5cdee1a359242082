package io.skep.domain.engine.process.deployment.rollout;

/// The instances that have started in a rollout's candidate.
///
/// @param withIncidents how many of them have had an incident, also in a called instance, whether
///   or not it was resolved
public record RolloutFigures(long instances, long withIncidents) {
  public static final RolloutFigures NONE = new RolloutFigures(0, 0);
  static final RolloutFigures INCIDENT = new RolloutFigures(0, 1);

  RolloutFigures plus(RolloutFigures other) {
    return new RolloutFigures(instances + other.instances, withIncidents + other.withIncidents);
  }
}
