package io.skep.domain.requirement;

import java.util.List;
import java.util.Map;

/// What a broker remembers about guards across restarts.
///
/// @param nodes the guards of accepted nodes by [Peer#id], including this broker's own
public record StoredPolicy(
    boolean isEnforced, List<Requirement> required, Map<String, NodeRequirements> nodes) {
  /// The policy of a new or restored data directory.
  public static final StoredPolicy NEW = new StoredPolicy(true, List.of(), Map.of());

  /// The policy of a data directory that only earlier releases have used.
  public static final StoredPolicy UPGRADED = new StoredPolicy(false, List.of(), Map.of());

  public StoredPolicy {
    required = Requirement.sorted(required);
    nodes = Map.copyOf(nodes);
  }

  /// Whether the broker has to learn the policy from the other brokers.
  boolean isNew() {
    return isEnforced && nodes.isEmpty();
  }

  /// The policy when the operator turns enforcement on: every guard that any node had.
  StoredPolicy enforcing() {
    List<Requirement> all =
        nodes.values().stream().flatMap(node -> node.active().stream()).toList();
    return new StoredPolicy(true, all, nodes);
  }
}
