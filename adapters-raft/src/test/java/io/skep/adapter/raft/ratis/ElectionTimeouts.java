package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.Cluster;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// For tests in which a stalled machine must not cause an election.
public final class ElectionTimeouts {
  private final Set<Integer> disabled = ConcurrentHashMap.newKeySet();

  /// Makes a running broker wait an hour for its leader, or as the leader for its majority.
  public void disable(int nodeId) {
    disabled.add(nodeId);
  }

  /// Opens logs that have these timeouts.
  public Cluster.Opener opener(LongSupplier successionNanos) {
    return (partition, replica, settings, host) ->
        RatisPartitionLog.open(
            partition,
            replica,
            settings,
            host,
            host.server(),
            successionNanos,
            () -> disabled.contains(settings.nodeId()) ? Duration.ofHours(1).toMillis() : 0);
  }
}
