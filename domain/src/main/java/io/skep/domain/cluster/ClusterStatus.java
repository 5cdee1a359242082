package io.skep.domain.cluster;

/// The overall health of a cluster, derived from the gossiped topology.
public enum ClusterStatus {
  /// Each partition has a leader, and all its replicas are there and healthy.
  HEALTHY,
  DEGRADED,
  /// No partition has a healthy leader.
  DOWN;

  public static ClusterStatus of(Topology topology) {
    boolean isAnyLed = false;
    boolean areAllWell = true;
    for (int id = 1; id <= topology.partitionCount(); id++) {
      int partitionId = id;
      Broker leader = topology.leaderOf(id);
      boolean isLed = leader != null && isHealthy(leader, id);
      long healthy =
          topology.brokers().stream().filter(broker -> isHealthy(broker, partitionId)).count();
      isAnyLed |= isLed;
      areAllWell &= isLed && healthy >= topology.replicaCount(id);
    }
    if (!isAnyLed) return DOWN;
    return areAllWell ? HEALTHY : DEGRADED;
  }

  private static boolean isHealthy(Broker broker, int partitionId) {
    return broker.partitions().stream()
        .anyMatch(replica -> replica.partitionId() == partitionId && replica.healthy());
  }
}
