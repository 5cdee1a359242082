package io.skep.domain.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ChangePlanTest {
  private static final ClusterLayout THREE =
      ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 3, 3));

  private static ChangeRequest request(
      List<Integer> brokers, Integer partitions, Integer replicas) {
    return new ChangeRequest(brokers, List.of(), List.of(), partitions, replicas);
  }

  private static ClusterLayout begin(ClusterLayout from, ChangeRequest request) {
    return from.begin(ChangePlan.steps(from, request), 0);
  }

  private static String refusal(ClusterLayout from, ChangeRequest request) {
    return assertThrows(IllegalArgumentException.class, () -> ChangePlan.steps(from, request))
        .getMessage();
  }

  @Test
  void shouldReachWhatIsAskedForFromWhereverAChangeWasCancelled() {
    var random = new SplittableRandom(34);
    ClusterLayout layout = THREE;
    for (int i = 0; i < 500; i++) {
      List<Integer> brokers =
          random.ints(random.nextInt(1, 8), 0, 9).distinct().sorted().boxed().toList();
      var request = request(brokers, random.nextInt(3, 9), random.nextInt(brokers.size()) + 1);
      int fewest = Math.min(layout.replicationFactor(), request.replicationFactor());

      layout = begin(layout, request);
      while (layout.step() != null) {
        ClusterLayout next = random.nextInt(50) == 0 ? layout.cancel(0) : layout.advance(7, 0);
        assertSafe(layout, next, fewest);
        layout = next;
      }

      if (layout.change().isCancelled()) continue;
      assertEquals(brokers, layout.brokers());
      assertEquals(request.partitionCount(), layout.openPartitionCount());
      assertEquals(request.replicationFactor(), layout.replicationFactor());
      assertEquals(List.of(), ChangePlan.steps(layout, request));
    }
  }

  private static void assertSafe(ClusterLayout before, ClusterLayout after, int fewest) {
    assertEquals(after, ClusterLayout.read(after.toBytes()));
    assertTrue(after.replicationFactor() >= fewest);
    for (PartitionLayout partition : after.partitions()) {
      int id = partition.partitionId();
      assertTrue(after.brokers().containsAll(after.holders(id)));
      for (int holder : before.holders(id))
        assertTrue(
            after.holders(id).contains(holder)
                || (before.isAt(Operation.PARTITION_LEAVE, id)
                    && before.step().brokerId() == holder),
            "a replica is deleted that may have a vote");
    }
  }

  @Test
  void shouldTakeTheVoteOfABrokerThatLeavesTheClusterFirst() {
    var steps = ChangePlan.steps(THREE, request(List.of(0, 1), null, 1));

    assertEquals("PARTITION_LEAVE, partition 1, broker 2", steps.getFirst().describe());
  }

  @Test
  void shouldNotUseTheKeysOfADeletedPartitionAgain() {
    // given
    ClusterLayout layout =
        begin(begin(THREE, request(null, 4, null)).expected(), request(null, 3, null));
    assertEquals(3, layout.openPartitionCount());
    assertEquals(4, layout.partitionCount());

    // when
    while (layout.step() != null) layout = layout.advance(5_000_000_000L, 0);

    // then
    assertTrue(begin(layout, request(null, 4, null)).partition(4).base() > 5_000_000_000L);
  }

  @Test
  void shouldSayWhatCannotBeHad() {
    var fixed =
        new PartitionDistribution(
            List.of(new Replicas(1, List.of(new PartitionDistribution.Replica(1, 1)))));

    assertTrue(refusal(THREE, request(List.of(), null, null)).contains("one broker or more"));
    assertTrue(refusal(THREE, request(List.of(0, 1), null, null)).contains("factor of 1 to 2"));
    assertTrue(refusal(THREE, request(null, 2, null)).contains("3 to 4095 partitions"));
    assertTrue(refusal(THREE, request(null, 4000, null)).contains("Split it into smaller changes"));
    assertTrue(refusal(ClusterLayout.first(2, fixed), request(null, 2, null)).contains("FIXED"));
  }
}
