package io.skep.gateway.commands;

import io.skep.domain.engine.kernel.permission.Permissions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/// A bounded cache of the resource IDs that partitions have recently needed for permission checks,
/// see [PermittedDelivery]. Thread-safe.
final class RecentResources {
  private final SequencedSet<String> inOrder = new LinkedHashSet<>();
  private volatile Set<String> ids = Set.of();

  /// [Permissions#MOST_IDS] at most.
  Set<String> ids() {
    return ids;
  }

  synchronized void add(List<String> needed) {
    needed.forEach(inOrder::addLast);
    while (inOrder.size() > Permissions.MOST_IDS) inOrder.removeFirst();
    ids = Set.copyOf(inOrder);
  }
}
