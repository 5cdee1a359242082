package io.skep.partition.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.reach.BrokenLink;
import io.skep.domain.cluster.reach.Reachability;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Broker 0 follows, and cannot reach broker 1.
class BrokenLinkTest {
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final BrokerWorld world = new BrokerWorld(3, 1);
  private final SimulatedPartition partition = new SimulatedPartition(world, 1, 0, 1, 2);
  private final PartitionReplica replica = partition.replica(0);

  BrokenLinkTest() {
    partition.elect(2);
    partition.log.settle();
    var links = List.of(new BrokenLink("broker/0", 0, 1, true));
    world.membership.reachability = new Reachability(List.of(1), links, links);
  }

  private boolean callsItselfHealthy() {
    replica.clockChecked();
    return world.membership.published.getLast().healthy();
  }

  @Test
  void shouldPreferTheThirdBrokerAndStayHealthy() {
    assertEquals(List.of(2), replica.bestConnected(ALL));
    assertTrue(callsItselfHealthy());
  }
}
