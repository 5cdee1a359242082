package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.layout.StepLimits;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Scales simulated clusters under faults. No message may be lost, duplicated or reordered, and no
/// business ID may be in use twice.
///
/// `-DscalingSeeds=` sets the number of small runs, and `-DscalingBrokers=` and
/// `-DscalingPartitions=` the size of the large one. `-Dseed=` repeats one, and `-Dverbose=true`
/// prints its faults and steps.
class ScalingSimulationTest {
  private static final int SEEDS = Integer.getInteger("scalingSeeds", 3);
  private static final int BROKERS = Integer.getInteger("scalingBrokers", 8);
  private static final int PARTITIONS = Integer.getInteger("scalingPartitions", 20);
  private static final int MOST_SEEDS_FOR_A_BUG = 100;

  @Test
  @Tag("slow")
  void shouldKeepMessagesAndBusinessIdsThroughRandomChanges() {
    Seeds.of(SEEDS, random -> runSmall(random, Set.of()));
  }

  /// @return the number of records
  private static int runSmall(SplittableRandom random, Set<ScalingBug> bugs) throws Exception {
    int brokers = random.nextInt(1, 5);
    int partitions = random.nextBoolean() ? 1 : random.nextInt(2, 5);
    var first = ScalingSize.of(brokers, partitions, random.nextInt(Math.min(brokers, 3)) + 1);
    var limits = new StepLimits(random.nextInt(1, 6), random.nextInt(1, 4));
    return onVirtualThread(
        () -> {
          try (var cluster = new ScalingCluster(first, limits, random, bugs)) {
            var run = new ScalingRun(cluster, 1_500, 8_000);
            run.start(9);
            for (int change = 0; change < 3; change++) {
              ScalingSize size = anySize(random, partitions);
              if (change < 2 && random.nextInt(3) == 0) run.scaleAndCancel(size);
              else run.scale(size);
            }
            run.finish();
            assertTrue(run.clients.messagesArrived > 0 && run.clients.ordersCreated > 0);
            return cluster.records.count();
          }
        });
  }

  private static ScalingSize anySize(SplittableRandom random, int fewestPartitions) {
    List<Integer> brokers = random.ints(random.nextInt(1, 6), 0, 6).distinct().boxed().toList();
    int replicas = random.nextInt(Math.min(brokers.size(), 3)) + 1;
    return new ScalingSize(brokers, fewestPartitions + random.nextInt(4), replicas);
  }

  @Test
  @Tag("slow")
  void shouldKeepMessagesAndBusinessIdsInALargeCluster() {
    Seeds.of(1, random -> onVirtualThread(() -> runLarge(random)));
  }

  /// Adds three brokers and four partitions, and then removes the first broker and a partition.
  private static Void runLarge(SplittableRandom random) {
    var first = ScalingSize.of(BROKERS - 3, PARTITIONS - 4, 3);
    try (var cluster = new ScalingCluster(first, StepLimits.DEFAULT, random, Set.of())) {
      var run = new ScalingRun(cluster, 4_000, 8_000);
      run.start(Math.max(24, PARTITIONS / 2));
      run.scale(ScalingSize.of(BROKERS, PARTITIONS, 3));
      run.scale(new ScalingSize(IntStream.range(1, BROKERS).boxed().toList(), PARTITIONS - 1, 3));
      run.finish();
      assertTrue(cluster.mostRunning > 1);
      assertTrue(run.clients.messagesArrived > 0 && run.clients.ordersRejected > 0);
      System.out.printf(
          "%d messages, %d orders and %d layouts in %d simulated seconds; at most %d steps at once%n",
          run.clients.messagesArrived,
          run.clients.ordersCreated,
          cluster.layout().version(),
          cluster.timeline().nowMs() / 1_000,
          cluster.mostRunning);
    }
    return null;
  }

  @ParameterizedTest
  @EnumSource(ScalingBug.class)
  @Tag("slow")
  void shouldFindAPlantedBug(ScalingBug bug) throws Exception {
    // The same seeds each time, or a change elsewhere would fail here now and then.
    for (long seed = 1; seed <= MOST_SEEDS_FOR_A_BUG; seed++) {
      try {
        runSmall(new SplittableRandom(seed), Set.of(bug));
      } catch (AssertionError e) {
        if (e.getMessage().contains(bug.symptom)) return;
      }
    }
    fail(bug + " was not found within " + MOST_SEEDS_FOR_A_BUG + " seeds");
  }

  @Test
  void shouldRepeatARunFromItsSeed() {
    Seeds.of(
        1,
        random -> {
          long seed = random.nextLong();
          assertEquals(
              runSmall(new SplittableRandom(seed), Set.of()),
              runSmall(new SplittableRandom(seed), Set.of()));
        });
  }

  /// Switching to [BlockingTasks] is much faster from a virtual thread.
  private static <T> T onVirtualThread(Callable<T> simulation) throws Exception {
    var task = new FutureTask<>(simulation);
    Thread.ofVirtual().start(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof AssertionError failure) throw failure;
      throw e;
    }
  }
}
