package io.skep.domain.requirement;

import java.util.List;

/// The guards and acceptance status that a node publishes to the other nodes.
///
/// @param isAccepted whether the node has passed the check at its start, and may serve
/// @param isEnforced whether the node is an accepted broker of a cluster that enforces guards
/// @param required the guards that such a broker requires of a starting node; empty for other nodes
public record RequirementReport(
    NodeRequirements guards, boolean isAccepted, boolean isEnforced, List<Requirement> required) {
  public RequirementReport {
    required = Requirement.sorted(required);
  }
}
