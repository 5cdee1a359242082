package io.skep.partition.inbound;

import io.skep.domain.engine.process.deployment.InboundVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The versions that have become the default here, but may not be the default on other partitions
/// yet. Their webhooks must wait, because a message would start no instance there. Not thread-safe.
final class PendingDefaults {
  /// The key of the distribution that each waits for, by the key of the version's deployment.
  private final Map<Long, Long> awaited = new TreeMap<>();

  /// Notes a change of the versions that have inbound connectors.
  ///
  /// @param distributions the keys of those under way, ascending. They end in that order
  void change(List<InboundVersion> before, List<InboundVersion> now, List<Long> distributions) {
    if (distributions.isEmpty()) return;
    var former = new HashSet<Long>();
    for (InboundVersion each : before) if (each.isLatest()) former.add(each.key());
    for (InboundVersion each : now)
      if (each.isLatest() && !former.contains(each.key()))
        awaited.put(each.deploymentKey(), distributions.getLast());
  }

  /// The keys of the distributions, and of the deployments whose versions wait for one of them.
  List<Long> addTo(List<Long> distributions) {
    awaited.values().removeIf(key -> !distributions.contains(key));
    var keys = new ArrayList<>(distributions);
    for (Long key : awaited.keySet()) if (!distributions.contains(key)) keys.add(key);
    return List.copyOf(keys);
  }
}
