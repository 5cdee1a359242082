package io.skep.domain.cluster.reach;

/// A member reports that it cannot reach a broker.
///
/// @param member the reporter's member ID
/// @param from the reporter's node ID, or [#GATEWAY]
/// @param to the node ID of the broker that does not respond
/// @param isPartial whether the fault may be at either end, because another member reaches that
///   broker, or because no third member sends reports
public record BrokenLink(String member, int from, int to, boolean isPartial) {
  /// The node ID of a standalone gateway.
  public static final int GATEWAY = -1;
}
