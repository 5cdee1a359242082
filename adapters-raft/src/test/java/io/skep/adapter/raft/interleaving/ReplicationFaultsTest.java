package io.skep.adapter.raft.interleaving;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import io.skep.harness.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Searches real Ratis and the fast path for schedules that break what [Ledger] checks.
///
/// A seed fixes the faults, but not the order in which the threads run. A failure therefore prints
/// the last episodes, from which to write a test with a controlled order.
@Tag("slow")
@Isolated("hooks act on all brokers in the JVM")
class ReplicationFaultsTest {
  private static final int EPISODES = 40;

  @AutoClose private static final Hooks HOOKS = new Hooks();

  @TempDir Path directory;

  private final List<String> steps = new ArrayList<>();

  @Test
  void shouldKeepAcknowledgedCommandsAndReadCurrentOnes() {
    Seeds.of(
        Integer.getInteger("seeds", 3),
        random -> {
          steps.clear();
          try (var cluster = new FaultyCluster(Files.createTempDirectory(directory, "cluster"))) {
            HOOKS.atMessage(cluster::receive);
            run(cluster, random);
            System.out.println(
                cluster.ledger + ", " + cluster.network.fastAppends() + " fast appends");
          } finally {
            HOOKS.atMessage(_ -> {});
          }
        });
  }

  private void run(FaultyCluster cluster, SplittableRandom random) {
    awaitRecovery(cluster);
    for (int i = 0; i < EPISODES; i++) {
      steps.add(new Episode(cluster, HOOKS, random.split()).run());
      if (random.nextInt(30) == 0) restart(cluster, random.nextInt(FaultyCluster.SIZE));
      // The other episodes begin during an election or a catch-up.
      if (random.nextInt(4) > 0) awaitRecovery(cluster);
    }
    awaitRecovery(cluster);
  }

  private void restart(FaultyCluster cluster, int nodeId) {
    steps.add("a restart of broker " + nodeId);
    cluster.restart(nodeId);
  }

  /// Waits until all replicas have a command that was acknowledged after the faults.
  private void awaitRecovery(FaultyCluster cluster) {
    int next = cluster.ledger.newestKey() + 1;
    BooleanSupplier hasEnded =
        () ->
            !cluster.ledger.violations().isEmpty()
                || (cluster.ledger.newestKey() >= next && cluster.allHave(next));
    Await.within(Duration.ofMinutes(2))
        .every(2)
        .until(
            hasEnded::getAsBoolean,
            () -> "Expected all replicas to recover" + lastSteps() + cluster);
    assertEquals(List.of(), cluster.ledger.violations(), this::lastSteps);
  }

  private String lastSteps() {
    return steps.stream()
        .skip(Math.max(0, steps.size() - 4))
        .collect(Collectors.joining("\n  ", " after\n  ", "\n"));
  }
}
