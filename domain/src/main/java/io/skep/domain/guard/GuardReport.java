package io.skep.domain.guard;

import java.util.List;

/// What a node publishes about guards.
///
/// @param isAccepted whether it has passed the check at its start, and may serve
/// @param isEnforced whether it is an accepted broker of a cluster that refuses nodes
/// @param required what such a broker requires of a node that starts; empty for other nodes
public record GuardReport(
    NodeGuards guards, boolean isAccepted, boolean isEnforced, List<Guard> required) {
  public GuardReport {
    required = Guard.sorted(required);
  }
}
