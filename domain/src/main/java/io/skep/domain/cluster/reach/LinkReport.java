package io.skep.domain.cluster.reach;

import java.util.List;

/// A member's report to the other members about its connections to brokers. A broker whose status
/// is uncertain is in neither list.
///
/// @param reached node IDs of the brokers that have just responded, ascending
/// @param unreachable node IDs of the brokers that are alive by gossip but do not respond,
///   ascending
public record LinkReport(List<Integer> reached, List<Integer> unreachable) {
  public static final LinkReport NONE = new LinkReport(List.of(), List.of());
}
