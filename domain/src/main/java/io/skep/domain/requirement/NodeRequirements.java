package io.skep.domain.requirement;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// The guards in the configuration of one node.
///
/// @param exempt the kinds that the node declares it may lack
/// @param servesClients `false` for a broker without a gateway, which needs only masks
public record NodeRequirements(
    List<Requirement> active, List<Requirement.Kind> exempt, boolean servesClients) {
  public NodeRequirements {
    active = Requirement.sorted(active);
    exempt = List.copyOf(new TreeSet<>(exempt));
  }

  boolean has(Requirement guard) {
    return active.contains(guard) || active.stream().anyMatch(own -> own.covers(guard));
  }

  /// A node without authentication cannot have authorizations, so one declaration covers both.
  boolean isExemptFrom(Requirement guard) {
    return exempt.contains(guard.kind())
        || (guard.kind() == Requirement.Kind.AUTHORIZATIONS
            && exempt.contains(Requirement.Kind.AUTHENTICATION));
  }

  /// Whether the guard applies to this node, and is neither on nor declared as missing.
  boolean lacks(Requirement guard) {
    boolean applies = servesClients || guard.kind() == Requirement.Kind.MASKS;
    return applies && !isExemptFrom(guard) && !has(guard);
  }

  public List<Requirement> missingOf(Collection<Requirement> guards) {
    return Requirement.sorted(guards.stream().filter(this::lacks).toList());
  }
}
