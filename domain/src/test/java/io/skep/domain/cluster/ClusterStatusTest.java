package io.skep.domain.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
  private static Broker broker(int nodeId, PartitionRole role, boolean isHealthy) {
    return new Broker(
        nodeId,
        new Address("localhost", 1),
        "",
        List.of(new PartitionState(1, role, 1, isHealthy)));
  }

  private static ClusterStatus of(Broker... brokers) {
    return ClusterStatus.of(new Topology(List.of(brokers), 2, 1, 2));
  }

  @Test
  void shouldBeHealthyOnlyWithAllReplicasAndDownWithoutAHealthyLeader() {
    Broker leader = broker(0, PartitionRole.LEADER, true);
    Broker follower = broker(1, PartitionRole.FOLLOWER, true);

    assertEquals(ClusterStatus.HEALTHY, of(leader, follower));
    assertEquals(ClusterStatus.DEGRADED, of(leader));
    assertEquals(ClusterStatus.DEGRADED, of(leader, broker(1, PartitionRole.FOLLOWER, false)));
    assertEquals(ClusterStatus.DOWN, of(broker(0, PartitionRole.LEADER, false), follower));
    assertEquals(ClusterStatus.DOWN, ClusterStatus.of(Topology.unknown()));
  }
}
