package io.skep.domain.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConcurrentStepsTest {
  private static ClusterLayout cluster(int brokers, int partitions, int replicas) {
    return ClusterLayout.first(
        brokers, PartitionDistribution.roundRobin(brokers, partitions, replicas));
  }

  private static ClusterLayout begin(ClusterLayout from, int brokers) {
    List<Integer> ids = IntStream.range(0, brokers).boxed().toList();
    return begin(from, new ChangeRequest(ids, List.of(), List.of(), null, null));
  }

  private static ClusterLayout begin(ClusterLayout from, ChangeRequest request) {
    return from.begin(ChangePlan.steps(from, request), 0);
  }

  /// Finishes all running steps at once, until the change has ended.
  private static List<ClusterLayout> rounds(ClusterLayout begun, StepLimits limits) {
    var rounds = new ArrayList<ClusterLayout>();
    for (var at = begun; at.step() != null; at = at.advance(at.runningSteps(), 0, limits, 0))
      rounds.add(at);
    return rounds;
  }

  private static int mostRunning(ClusterLayout begun, StepLimits limits) {
    return rounds(begun, limits).stream().mapToInt(at -> at.runningSteps().size()).max().orElse(0);
  }

  @Test
  void shouldRunAsManyStepsAsTheLimitsAllow() {
    ClusterLayout from = cluster(30, 300, 3);

    assertEquals(16, mostRunning(begin(from, 60), StepLimits.DEFAULT));
    assertEquals(5, mostRunning(begin(from, 60), new StepLimits(5, 4)));
    assertEquals(1, mostRunning(begin(from, 60), StepLimits.SEQUENTIAL));
    ClusterLayout oneMore = begin(from, 31);
    List<ClusterLayout> rounds = rounds(oneMore, StepLimits.DEFAULT);
    assertEquals(
        4, rounds.stream().mapToLong(at -> count(at, Operation.PARTITION_JOIN)).max().orElse(0));
    assertTrue(rounds.size() * 3 < oneMore.change().steps().size(), rounds.size() + " rounds");
  }

  private static long count(ClusterLayout layout, Operation operation) {
    return layout.runningSteps().stream().filter(step -> step.operation() == operation).count();
  }

  @Test
  void shouldMoveOnePartitionAtATimeIfItHasOneReplica() {
    for (ClusterLayout at : rounds(begin(cluster(4, 24, 1), 8), StepLimits.DEFAULT))
      assertTrue(IntStream.rangeClosed(1, 24).filter(id -> at.holders(id).size() > 1).count() <= 1);
  }

  @Test
  void shouldKeepTheFormOfEarlierReleasesWhileStepsAreSequential() {
    ClusterLayout begun = begin(cluster(3, 6, 3), 4);
    var ran = new ArrayList<ChangeStep>();

    for (ClusterLayout at : rounds(begun, StepLimits.SEQUENTIAL)) {
      ran.addAll(at.runningSteps());
      assertEquals(List.of(), at.change().startVersions());
      assertEquals(List.of(), at.cancel(0).change().startVersions());
    }

    assertEquals(begun.change().steps(), ran);
  }

  @Test
  @Tag("slow")
  void shouldReachThePlannedLayoutInAnyOrderAndCancelAtAnyMoment() {
    Seeds.of(
        60,
        random -> {
          int size = random.nextInt(1, 8);
          ClusterLayout layout =
              cluster(size, random.nextInt(1, 16), random.nextInt(Math.min(size, 3)) + 1);
          for (int i = 0; i < 3; i++) layout = change(layout, random);
        });
  }

  private static ClusterLayout change(ClusterLayout from, SplittableRandom random) {
    List<Integer> brokers = random.ints(random.nextInt(1, 9), 0, 9).distinct().boxed().toList();
    int partitions = from.founding().partitions() + random.nextInt(3);
    int replicas = random.nextInt(Math.min(brokers.size(), 4)) + 1;
    ClusterLayout begun =
        begin(from, new ChangeRequest(brokers, List.of(), List.of(), partitions, replicas));
    var limits = new StepLimits(random.nextInt(2, 8), random.nextInt(1, 4));
    var completed = new ArrayList<ChangeStep>();
    ClusterLayout layout = begun;
    while (layout.step() != null) {
      var finished = layout.runningSteps().stream().filter(_ -> random.nextBoolean()).toList();
      boolean cancels = random.nextInt(100) == 0;
      ClusterLayout next = cancels ? layout.cancel(0) : layout.advance(finished, 0, limits, 0);
      if (!cancels) completed.addAll(finished);
      assertSafe(layout, next, cancels ? List.of() : finished);
      assertWithin(limits, next);
      if (!cancels) assertStartVersions(layout, next, finished);
      layout = next;
    }
    if (layout.change().isCancelled()) return layout;
    assertEquals(begun.expected().partitions(), layout.partitions());
    assertEquals(begun.expected().brokers(), layout.brokers());
    List<ChangeStep> planned = begun.change().steps();
    assertEquals(byPartition(planned), byPartition(completed));
    for (int i = 0; i < planned.size(); i++)
      if (planned.get(i).runsAlone()) assertEquals(planned.get(i), completed.get(i));
    return layout;
  }

  private static Map<Integer, List<ChangeStep>> byPartition(List<ChangeStep> steps) {
    return steps.stream().collect(Collectors.groupingBy(ChangeStep::partitionId));
  }

  private static void assertSafe(
      ClusterLayout before, ClusterLayout after, List<ChangeStep> finished) {
    assertEquals(after, ClusterLayout.read(after.toBytes()));
    for (PartitionLayout partition : after.partitions()) {
      int id = partition.partitionId();
      assertTrue(after.brokers().containsAll(after.holders(id)));
      for (int holder : before.holders(id)) {
        boolean hasLeft =
            before.isAt(Operation.PARTITION_LEAVE, id)
                && before.stepOf(id).brokerId() == holder
                && finished.contains(before.stepOf(id));
        assertTrue(
            hasLeft || after.holders(id).contains(holder), "a replica with a vote is deleted");
      }
    }
  }

  private static void assertWithin(StepLimits limits, ClusterLayout layout) {
    List<ChangeStep> running = layout.runningSteps();
    assertTrue(running.size() <= limits.total());
    assertEquals(running.size(), byPartition(running).size());
    assertFalse(running.size() > 1 && running.stream().anyMatch(ChangeStep::runsAlone));
    running.stream()
        .filter(step -> step.operation() == Operation.PARTITION_JOIN)
        .collect(Collectors.groupingBy(ChangeStep::brokerId))
        .values()
        .forEach(joins -> assertTrue(joins.size() <= limits.perBroker()));
  }

  private static void assertStartVersions(
      ClusterLayout before, ClusterLayout after, List<ChangeStep> finished) {
    for (ChangeStep step : after.runningSteps()) {
      boolean continues = before.runningSteps().contains(step) && !finished.contains(step);
      assertEquals(
          continues ? before.startVersion(step) : after.version(), after.startVersion(step));
    }
  }

  @Test
  void shouldIgnoreWhatABrokerWaitedForInAnEarlierLayout() {
    ClusterLayout first = begin(cluster(3, 3, 3), 5);
    ClusterLayout second = first.advance(0, 0);
    var progress = new LayoutProgress(first.version(), "broker 3 to start", first.version());

    assertTrue(progress.waitsIn(first));
    assertFalse(progress.waitsIn(second));
    assertTrue(
        new LayoutProgress(first.version(), "the history", second.version()).waitsIn(second));
  }
}
