package io.skep.domain.cluster.reach;

import java.util.Comparator;
import java.util.List;

/// The state of the links between members, as far as one member knows it.
///
/// @param silent node IDs of the brokers that are alive by gossip, but have not responded to this
///   member for several seconds
/// @param own the broken links from and to this member
/// @param recent the links between any members that are broken, or were a moment ago
public record Reachability(List<Integer> silent, List<BrokenLink> own, List<BrokenLink> recent) {
  /// No link is known to be broken.
  public static final Reachability INTACT = new Reachability(List.of(), List.of(), List.of());

  /// Whether a request from this member to a broker that is alive can be expected to arrive.
  public boolean reaches(int nodeId) {
    return !silent.contains(nodeId);
  }

  /// Selects the brokers that are cut off from the fewest other brokers, and among those, from the
  /// fewest gateways.
  ///
  /// @return in the order of the candidates; empty only if they are
  public List<Integer> bestConnected(List<Integer> candidates) {
    if (recent.isEmpty() || candidates.isEmpty()) return candidates;
    Comparator<Integer> order =
        Comparator.comparingLong(this::brokersCutOff).thenComparingLong(this::gatewaysCutOff);
    int best = candidates.stream().min(order).orElseThrow();
    return candidates.stream().filter(each -> order.compare(each, best) == 0).toList();
  }

  private long brokersCutOff(int nodeId) {
    return recent.stream()
        .filter(link -> link.from() != BrokenLink.GATEWAY)
        .filter(link -> link.to() == nodeId || (link.from() == nodeId && link.isPartial()))
        .map(link -> link.to() == nodeId ? link.from() : link.to())
        .distinct()
        .count();
  }

  private long gatewaysCutOff(int nodeId) {
    return recent.stream()
        .filter(link -> link.from() == BrokenLink.GATEWAY && link.to() == nodeId)
        .count();
  }
}
