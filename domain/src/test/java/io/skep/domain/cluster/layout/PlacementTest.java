package io.skep.domain.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PlacementTest {
  private static final int SEEDS = Integer.getInteger("placementSeeds", 40);

  private static ClusterLayout cluster(int brokers, int partitions, int replicas) {
    return ClusterLayout.first(
        brokers, PartitionDistribution.roundRobin(brokers, partitions, replicas));
  }

  private static ChangeRequest brokers(List<Integer> added, List<Integer> removed) {
    return new ChangeRequest(null, added, removed, null, null);
  }

  private static ChangeRequest sizes(Integer partitions, Integer replicas) {
    return new ChangeRequest(null, List.of(), List.of(), partitions, replicas);
  }

  private record Change(List<ChangeStep> steps, ClusterLayout after) {
    long count(Operation operation) {
      return steps.stream().filter(step -> step.operation() == operation).count();
    }

    long copies() {
      return count(Operation.PARTITION_JOIN);
    }
  }

  /// Runs a change, and checks what must hold for every change.
  private static Change run(ClusterLayout from, ChangeRequest request) {
    List<ChangeStep> steps = ChangePlan.steps(from, request);
    ClusterLayout after = from.begin(steps, 0).expected();
    int replicas = after.replicationFactor();
    for (ChangeStep step : steps)
      if (!step.members().isEmpty())
        assertTrue(step.members().size() >= Math.min(from.replicationFactor(), replicas));
    for (PartitionLayout partition : after.partitions()) {
      assertEquals(replicas, after.holders(partition.partitionId()).size());
      assertEquals(
          IntStream.rangeClosed(1, replicas).boxed().toList(),
          partition.members().stream().map(Replica::priority).sorted().toList());
    }
    var fresh = loads(cluster(after.brokers().size(), after.partitionCount(), replicas));
    var loads = loads(after);
    assertTrue(loads.getMin() >= fresh.getMin() && loads.getMax() <= fresh.getMax(), "replicas");
    assertTrue(spread(leads(after)) <= (spread(loads) <= 1 ? 1 : 2), "leaders");
    assertEquals(List.of(), ChangePlan.steps(after, request));
    return new Change(steps, after);
  }

  private static int load(ClusterLayout layout, int nodeId) {
    return (int)
        layout.partitions().stream()
            .filter(each -> each.replicas().nodeIds().contains(nodeId))
            .count();
  }

  private static IntSummaryStatistics loads(ClusterLayout layout) {
    return layout.brokers().stream().mapToInt(id -> load(layout, id)).summaryStatistics();
  }

  private static List<Integer> leaders(ClusterLayout layout) {
    return layout.partitions().stream()
        .map(each -> each.replicas().leaderAmong(layout.brokers()).orElseThrow())
        .toList();
  }

  private static IntSummaryStatistics leads(ClusterLayout layout) {
    List<Integer> leaders = leaders(layout);
    return layout.brokers().stream()
        .mapToInt(id -> (int) leaders.stream().filter(id::equals).count())
        .summaryStatistics();
  }

  private static int spread(IntSummaryStatistics counts) {
    return counts.getMax() - counts.getMin();
  }

  /// Half of the clusters are new, and half have been scaled before.
  private static void forRandomClusters(BiConsumer<ClusterLayout, SplittableRandom> check) {
    Seeds.of(
        SEEDS,
        random -> {
          int size = random.nextInt(2, 14);
          ClusterLayout layout =
              cluster(size, random.nextInt(1, 40), random.nextInt(1, Math.min(size, 6)));
          if (random.nextBoolean())
            layout = run(layout, brokers(List.of(size, size + 1), List.of(0))).after();
          check.accept(layout, random);
        });
  }

  private static int anyBroker(ClusterLayout layout, SplittableRandom random) {
    return layout.brokers().get(random.nextInt(layout.brokers().size()));
  }

  /// The fewest copies with which a change can reach the given numbers of replicas on each broker.
  private static int gained(ClusterLayout from, ClusterLayout after) {
    return after.brokers().stream()
        .mapToInt(id -> Math.max(0, load(after, id) - load(from, id)))
        .sum();
  }

  @Test
  void shouldCopyOnlyTheShareOfAThirteenthBroker() {
    ClusterLayout from = cluster(12, 100, 3);

    Change change = run(from, brokers(List.of(12), List.of()));

    assertEquals(23, change.copies());
    assertEquals(1, spread(loads(change.after())));
    assertEquals(1, spread(leads(change.after())));
    List<Integer> before = leaders(from);
    List<Integer> after = leaders(change.after());
    long moved = IntStream.range(0, 100).filter(p -> !before.get(p).equals(after.get(p))).count();
    assertTrue(moved <= 10, moved + " leaders moved");
  }

  @Test
  @Tag("slow")
  void shouldCopyOneShareInALargeCluster() {
    assertEquals(10, run(cluster(30, 100, 3), brokers(List.of(30), List.of())).copies());
    assertEquals(14, run(cluster(30, 150, 3), brokers(List.of(30), List.of())).copies());
    ClusterLayout large = cluster(30, 300, 3);
    assertEquals(29, run(large, brokers(List.of(30), List.of())).copies());
    assertEquals(30, run(large, brokers(List.of(30), List.of(1))).copies());
    assertEquals(30, run(large, brokers(List.of(), List.of(1))).copies());
    assertEquals(600, run(large, sizes(null, 5)).copies());
    assertEquals(0, run(large, sizes(null, 2)).copies());
    assertEquals(0, run(large, sizes(400, null)).copies());
  }

  @Test
  void shouldChangeNothingIfNothingIsAskedFor() {
    forRandomClusters((from, _) -> assertEquals(List.of(), run(from, sizes(null, null)).steps()));
  }

  @Test
  @Tag("slow")
  void shouldGiveNewBrokersTheirShareAndCopyNoReplicaInVain() {
    forRandomClusters(
        (from, random) -> {
          List<Integer> added = IntStream.range(20, random.nextInt(21, 30)).boxed().toList();

          Change change = run(from, brokers(added, List.of()));

          assertEquals(gained(from, change.after()), change.copies());
          var loads = loads(change.after());
          boolean hasOldBrokerGained =
              from.brokers().stream().anyMatch(id -> load(change.after(), id) > load(from, id));
          for (int id : added) {
            int load = load(change.after(), id);
            assertTrue(load <= Math.ceil(loads.getAverage()));
            // It gets less only in favor of a broker that would otherwise have fewer still.
            assertTrue(load >= Math.floor(loads.getAverage()) || hasOldBrokerGained);
          }
        });
  }

  @Test
  @Tag("slow")
  void shouldCopyOnlyOneBrokersReplicasToReplaceIt() {
    forRandomClusters(
        (from, random) -> {
          int lost = anyBroker(from, random);

          Change change = run(from, brokers(List.of(20), List.of(lost)));

          double share = Math.ceil(loads(from).getAverage());
          assertTrue(change.copies() <= Math.max(load(from, lost), share));
        });
  }

  @Test
  @Tag("slow")
  void shouldCopyTheFewestReplicasToRemoveABroker() {
    forRandomClusters(
        (from, random) ->
            assertFewestCopies(from, brokers(List.of(), List.of(anyBroker(from, random)))));
  }

  private static void assertFewestCopies(ClusterLayout from, ChangeRequest request) {
    Change change = run(from, request);
    ClusterLayout after = change.after();
    var allowed =
        loads(cluster(after.brokers().size(), after.partitionCount(), after.replicationFactor()));
    assertFalse(
        CheaperPlacement.exists(from, after, allowed.getMin(), allowed.getMax()),
        "a placement with fewer copies exists");
  }

  @Test
  void shouldCopyOnlyTheAdditionalReplicasForAHigherReplicationFactor() {
    forRandomClusters(
        (from, _) -> {
          Change change = run(from, sizes(null, from.replicationFactor() + 1));

          assertEquals(from.partitionCount(), change.copies());
        });
  }

  @Test
  void shouldCopyNothingForALowerReplicationFactor() {
    forRandomClusters(
        (from, _) ->
            assertEquals(
                0, run(from, sizes(null, Math.max(1, from.replicationFactor() - 1))).copies()));
  }

  @Test
  void shouldCopyNothingToAddPartitions() {
    forRandomClusters(
        (from, random) -> {
          int count = from.partitionCount() + from.brokers().size() + random.nextInt(20);

          assertEquals(0, run(from, sizes(count, null)).copies());
        });
  }

  @Test
  void shouldFindACheaperPlacementThanRoundRobin() {
    assertTrue(CheaperPlacement.exists(cluster(12, 100, 3), cluster(11, 100, 3), 27, 28));
  }

  @Test
  @Tag("slow")
  void shouldStayBalancedThroughAnyChanges() {
    forRandomClusters(
        (from, random) -> {
          ClusterLayout layout = from;
          for (int i = 0; i < 3; i++) {
            List<Integer> ids =
                random.ints(random.nextInt(1, 20), 0, 16).distinct().boxed().toList();
            int partitions = from.partitionCount() + random.nextInt(20);
            int replicas = random.nextInt(Math.min(ids.size(), 5)) + 1;
            layout =
                run(layout, new ChangeRequest(ids, List.of(), List.of(), partitions, replicas))
                    .after();
          }
        });
  }
}
