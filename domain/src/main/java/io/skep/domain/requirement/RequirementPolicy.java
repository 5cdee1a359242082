package io.skep.domain.requirement;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks the guards that an accepted broker requires of starting nodes. A guard becomes required
/// once no known node lacks it, and stays required until no node has it.
final class RequirementPolicy {
  /// How long a gateway that has stopped may return with the guards that it had.
  static final long REMEMBER_MS = 600_000;

  /// A placeholder ID for the nodes that a new broker has not heard from yet.
  private static final String UNHEARD = "unheard";

  private final Set<Requirement> required;
  private final Map<String, NodeRequirements> nodes;
  private final Map<String, Long> absentSinceMs = new HashMap<>();

  /// These stay required while their gateways are down. They are not stored: otherwise a restart of
  /// the whole cluster could not turn off a guard that only gateways have.
  private final Set<Requirement> seenOnGateways = new HashSet<>();

  private boolean isEnforced;

  RequirementPolicy(StoredPolicy stored) {
    isEnforced = stored.isEnforced();
    required = new TreeSet<>(stored.required());
    nodes = new TreeMap<>(stored.nodes());
  }

  /// Keeps a new broker from requiring more than the cluster does before it knows all nodes.
  void expectUnheardNodes(List<Requirement> theirGuards) {
    nodes.put(UNHEARD, new NodeRequirements(theirGuards, List.of(), true));
  }

  /// Keeps the guards of the stored gateways required before these have connected again.
  void trustStoredGateways() {
    nodes.forEach(
        (id, node) -> {
          if (!Peer.isBroker(id)) seenOnGateways.addAll(node.active());
        });
  }

  /// @param running this broker and the other nodes
  /// @param brokers the IDs of all brokers of the cluster, running or not
  void update(List<Peer> running, Collection<String> brokers, long nowMs) {
    var current = new HashSet<>(brokers);
    for (Peer peer : running) if (peer.isAccepted()) current.add(peer.id());
    for (Peer peer : running) remember(peer, current);
    forgetAbsent(current, nowMs);
    if (!isEnforced) return;

    List<NodeRequirements> holders =
        current.stream().map(nodes::get).filter(Objects::nonNull).toList();
    for (NodeRequirements holder : holders)
      for (Requirement guard : holder.active())
        if (!required.contains(guard) && nodes.values().stream().noneMatch(n -> n.lacks(guard)))
          required.add(guard);
    for (Requirement guard : List.copyOf(required)) {
      if (holders.stream().anyMatch(holder -> holder.has(guard))) continue;
      if (nodes.values().stream().anyMatch(node -> node.isExemptFrom(guard)))
        seenOnGateways.remove(guard);
      if (!seenOnGateways.contains(guard)) required.remove(guard);
    }
  }

  private void remember(Peer peer, Set<String> current) {
    RequirementReport report = peer.report();
    if (!report.isAccepted()) return;
    isEnforced |= report.isEnforced();
    required.addAll(report.required());
    if (!peer.isBroker()) seenOnGateways.addAll(peer.active());
    if (nodes.put(peer.id(), report.guards()) != null) return;
    // A restarted gateway replaces one earlier process. Several gateways may share a name.
    nodes.keySet().stream()
        .filter(id -> !current.contains(id) && Peer.nameOf(id).equals(Peer.nameOf(peer.id())))
        .max(Comparator.comparing(id -> report.guards().equals(nodes.get(id))))
        .ifPresent(nodes::remove);
  }

  private void forgetAbsent(Set<String> current, long nowMs) {
    absentSinceMs.keySet().removeIf(id -> current.contains(id) || !nodes.containsKey(id));
    for (String id : List.copyOf(nodes.keySet()))
      if (!current.contains(id)
          && nowMs - absentSinceMs.computeIfAbsent(id, _ -> nowMs) >= REMEMBER_MS) nodes.remove(id);
  }

  StoredPolicy stored() {
    return new StoredPolicy(isEnforced, List.copyOf(required), nodes);
  }
}
