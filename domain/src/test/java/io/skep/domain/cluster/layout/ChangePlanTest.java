package io.skep.domain.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ChangePlanTest {
  private static final ClusterLayout THREE =
      ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 3, 3));

  private static ChangeRequest request(
      List<Integer> brokers, Integer partitions, Integer replicas) {
    return new ChangeRequest(brokers, List.of(), List.of(), partitions, replicas);
  }

  private static List<Integer> ids(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  private static ClusterLayout begin(ClusterLayout from, ChangeRequest request) {
    return from.begin(ChangePlan.steps(from, request), 0);
  }

  private static String refusal(ClusterLayout from, ChangeRequest request) {
    return assertThrows(IllegalArgumentException.class, () -> ChangePlan.steps(from, request))
        .getMessage();
  }

  @Test
  @Tag("slow")
  void shouldReachWhatIsAskedForFromWhereverAChangeWasCancelled() {
    var random = new SplittableRandom(Seeds.first());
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
  void shouldLetSeveralPartitionsFetchTheirHistoryAtOnce() {
    assertEquals(ChangePlan.MAX_MOVING, mostMovingAtOnce(3));
    assertEquals(1, mostMovingAtOnce(1));
  }

  private static long mostMovingAtOnce(int replicas) {
    var from = ClusterLayout.first(12, PartitionDistribution.roundRobin(12, 100, replicas));
    long most = 0;
    for (var at = begin(from, request(ids(13), null, null));
        at.step() != null;
        at = at.advance(0, 0)) {
      var moving = at.partitions().stream().filter(each -> each.members().size() > replicas);
      most = Math.max(most, moving.count());
    }
    return most;
  }

  @Test
  void shouldReplaceAllBrokersOfALargeClusterAndThenForgetTheSteps() {
    // given
    var from = ClusterLayout.first(30, PartitionDistribution.roundRobin(30, 300, 3));
    List<Integer> others = ids(60).subList(30, 60);

    // when
    ClusterLayout begun = begin(from, request(others, null, null));

    // then
    assertEquals(others, begun.expected().brokers());
    assertTrue(begun.expected().toBytes().length < from.toBytes().length + 32);
    assertTrue(begun.cancel(0).toBytes().length < from.toBytes().length + 32);
  }

  @Test
  @Tag("slow")
  void shouldGrowToTheMostPartitionsInOneChange() {
    ClusterLayout grown = begin(THREE, request(ids(30), 4095, null)).expected();

    assertEquals(4095, grown.partitionCount());
    assertEquals(31, begin(grown, request(ids(31), null, null)).expected().brokers().size());
  }

  @Test
  @Tag("slow")
  void shouldGrowToTheMostBrokersAndPartitionsInOneChange() {
    List<ChangeStep> steps = ChangePlan.steps(THREE, request(ids(1000), 4095, null));

    assertEquals(
        "PARTITION_ACTIVATE, partition 4095",
        steps.stream()
            .filter(step -> step.operation() == Operation.PARTITION_ACTIVATE)
            .toList()
            .getLast()
            .describe());
  }

  @Test
  void shouldRefuseFarTooManyCopiesWithoutPlanningThem() {
    var from = ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 4095, 3));

    assertTrue(refusal(from, request(ids(1000), null, null)).contains("12240 replicas or more"));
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
        begin(begin(THREE, request(null, 4, null)).expected(), request(null, 3, null))
            .advance(0, 0);
    assertEquals(3, layout.openPartitionCount());
    assertEquals(4, layout.partitionCount());

    // when
    while (layout.step() != null) layout = layout.advance(5_000_000_000L, 0);

    // then
    assertTrue(begin(layout, request(null, 4, null)).partition(4).base() > 5_000_000_000L);
  }

  @Test
  @Tag("slow")
  void shouldSayWhatCannotBeHad() {
    var fixed =
        new PartitionDistribution(
            List.of(new Replicas(1, List.of(new PartitionDistribution.Replica(1, 1)))));

    assertTrue(refusal(THREE, request(List.of(), null, null)).contains("one broker or more"));
    assertTrue(refusal(THREE, request(List.of(0, 1), null, null)).contains("factor of 1 to 2"));
    assertTrue(refusal(THREE, request(null, 2, null)).contains("3 to 4095 partitions"));
    assertTrue(
        refusal(THREE, request(ids(30), 4000, 12)).contains("Split it into smaller changes"));
    assertTrue(refusal(THREE, request(ids(30), 4000, 30)).contains("fewer partitions or replicas"));
    assertTrue(refusal(THREE, request(ids(1001), null, null)).contains("at most 1000 brokers"));
    assertTrue(refusal(ClusterLayout.first(2, fixed), request(null, 2, null)).contains("FIXED"));
  }
}
