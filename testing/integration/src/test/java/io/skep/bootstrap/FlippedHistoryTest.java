package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.domain.Seeds;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.harness.BitFlips;
import io.skep.harness.ClusterSpec;
import io.skep.harness.HistoryFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A broker's disk flips bits in a run of partition 1, a segment of partition 2 and the live file
/// of partition 3. No client searches until the broker has found all of them by itself.
@Tag("slow")
@Tag("backup")
class FlippedHistoryTest {
  private static final int RUNNING = 12;

  @TempDir Path directory;
  private final Set<String> orders = new TreeSet<>();
  private ClusterSpec spec;
  private int victim;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRepairFromAnotherReplica(boolean isStopped) {
    Seeds.of(1, random -> check(3, isStopped, random));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportAGapWithoutAnotherReplica(boolean isStopped) {
    Seeds.of(1, random -> check(1, isStopped, random));
  }

  private void check(int brokers, boolean isStopped, SplittableRandom random) throws IOException {
    spec = ClusterSpec.in(directory).brokers(brokers).with("skep.broker.history.segmentSize=16KB");
    victim = random.nextInt(brokers);
    try (var cluster = new BackedUpCluster(spec, directory.resolve("store"))) {
      // given
      fill(cluster, new Random(random.nextLong()));

      // when
      if (isStopped) cluster.brokers.stop(victim);
      List<Path> flipped = flip(random);
      if (isStopped) cluster.brokers.start(victim);

      // then
      PATIENTLY.until(
          () -> Files.exists(history("partition-3.db.damaged")) && areGoneOrIntact(flipped),
          () -> "Expected the broker to find the damage in its live file and in " + flipped);
      if (brokers == 1) assertRightOrReported(cluster);
      else assertRepaired(cluster);
      assertEquals(RUNNING, cluster.running());
    }
  }

  private void fill(BackedUpCluster cluster, Random random) {
    cluster.deploy();
    for (int i = 0; i < RUNNING; i++) {
      orders.add("running-" + i);
      cluster.order("running-" + i);
    }
    PATIENTLY
        .every(1)
        .until(
            "a segment",
            () -> {
              String order = new BigInteger(750, random).toString(Character.MAX_RADIX);
              orders.add(order);
              cluster.order(order);
              cluster.pay(order);
              return !files(2, HistoryFiles::isSegment).isEmpty();
            });
    PATIENTLY.until(
        "all orders",
        () ->
            cluster.orders().equals(orders)
                && cluster.running() == RUNNING
                && !files(1, HistoryFiles::isRun).isEmpty());
  }

  /// Returns the damaged run and segment.
  private List<Path> flip(SplittableRandom random) throws IOException {
    Path segment = files(2, HistoryFiles::isSegment).getFirst();
    BitFlips.inUsedByte(segment, random);
    var flipped = new ArrayList<>(List.of(segment));
    PATIENTLY.until("a run that is not replaced meanwhile", () -> flipRun(random, flipped));
    int count = 0;
    for (Path file : List.of(history("partition-3.db-wal"), history("partition-3.db")))
      if (Files.exists(file)) count += BitFlips.inText(file, "receiveTask");
    assertTrue(count > 0);
    return flipped;
  }

  private boolean flipRun(SplittableRandom random, List<Path> flipped) throws IOException {
    List<Path> runs = files(1, HistoryFiles::isRun);
    if (runs.isEmpty()) return false;
    Path run = runs.get(random.nextInt(runs.size()));
    try {
      BitFlips.inUsedByte(run, random);
      return flipped.add(run);
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  private Path history(String name) {
    return spec.directoryOf(victim).resolve("data/history").resolve(name);
  }

  private List<Path> files(int partitionId, Predicate<Path> kind) throws IOException {
    Path parent = history("partition-" + partitionId + ".segments");
    if (!Files.exists(parent)) return List.of();
    try (Stream<Path> files = Files.list(parent)) {
      return files.filter(kind).sorted().toList();
    }
  }

  private static boolean areGoneOrIntact(List<Path> files) throws IOException {
    for (Path file : files) {
      try {
        if (!SegmentFiles.isIntact(file, file.getFileName().toString())) return false;
      } catch (NoSuchFileException _) {
        // It was moved aside.
      }
    }
    return true;
  }

  private void assertRightOrReported(BackedUpCluster cluster) {
    Set<String> found = cluster.orders();
    assertTrue(orders.containsAll(found), found::toString);
    boolean isComplete = cluster.json("GET /v2/history/status", "").get("isComplete").asBoolean();
    assertTrue(found.equals(orders) || !isComplete, found::toString);
  }

  private void assertRepaired(BackedUpCluster cluster) {
    PATIENTLY.until("the repaired replicas", () -> ordersOfVictim(cluster).equals(orders));
    for (int partitionId = 1; partitionId <= 3; partitionId++)
      assertEquals(List.of(), cluster.brokers.component(victim).history().gaps(partitionId));
    assertEquals(orders, cluster.orders());
  }

  /// Asks the replicas themselves, because they need not be the leaders.
  private Set<String> ordersOfVictim(BackedUpCluster cluster) {
    var search = new Search(Entity.VARIABLE, Condition.ALWAYS, List.of(), Page.first(10_000), true);
    var found = new TreeSet<String>();
    try {
      for (int partitionId = 1; partitionId <= 3; partitionId++) {
        var hits = cluster.brokers.component(victim).history().search(partitionId, 0, search);
        for (var hit : hits.toCompletableFuture().join().hits())
          found.add(String.valueOf(hit.value(VariableFields.VALUE)).replace("\"", ""));
      }
    } catch (CompletionException _) {
      // The replica is being repaired.
      found.clear();
    }
    return found;
  }
}
