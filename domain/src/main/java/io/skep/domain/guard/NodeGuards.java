package io.skep.domain.guard;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// The guards in the configuration of one node.
///
/// @param exempt the kinds that the node declares it may lack
/// @param servesClients `false` for a broker without a gateway, which needs only masks
public record NodeGuards(List<Guard> active, List<Guard.Kind> exempt, boolean servesClients) {
  public NodeGuards {
    active = Guard.sorted(active);
    exempt = List.copyOf(new TreeSet<>(exempt));
  }

  boolean has(Guard guard) {
    return active.contains(guard) || active.stream().anyMatch(own -> own.covers(guard));
  }

  /// A node without authentication cannot have authorizations, so one declaration covers both.
  boolean isExemptFrom(Guard guard) {
    return exempt.contains(guard.kind())
        || (guard.kind() == Guard.Kind.AUTHORIZATIONS
            && exempt.contains(Guard.Kind.AUTHENTICATION));
  }

  /// Whether the guard applies to this node, and is neither on nor declared as missing.
  boolean lacks(Guard guard) {
    boolean applies = servesClients || guard.kind() == Guard.Kind.MASKS;
    return applies && !isExemptFrom(guard) && !has(guard);
  }

  List<Guard> missingOf(Collection<Guard> guards) {
    return Guard.sorted(guards.stream().filter(this::lacks).toList());
  }
}
