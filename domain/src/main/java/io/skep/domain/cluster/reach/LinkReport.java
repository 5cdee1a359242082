package io.skep.domain.cluster.reach;

import java.util.List;

/// What a member tells the others about its connections to brokers. A broker that it is unsure of
/// is in neither list.
///
/// @param reached node IDs of the brokers that have just responded, ascending
/// @param unreachable node IDs of the brokers that are alive by gossip but do not respond,
///   ascending
public record LinkReport(List<Integer> reached, List<Integer> unreachable) {
  public static final LinkReport NONE = new LinkReport(List.of(), List.of());
}
