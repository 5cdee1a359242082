package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.harness.BitFlips;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A broker's disk flips a bit in the log or the state of a partition.
@Tag("slow")
@Tag("backup")
class FlippedReplicaTest {
  private static final int ORDERS = 20;

  @TempDir Path directory;
  private ClusterSpec spec;

  private BackedUpCluster start(int brokers) {
    spec = ClusterSpec.in(directory).brokers(brokers).partitions(1);
    var cluster = new BackedUpCluster(spec, directory.resolve("store"));
    cluster.deploy();
    for (int i = 0; i < ORDERS; i++) cluster.order("order-" + i);
    // An erasure takes a snapshot and drops the log before it, so only state files have the orders.
    cluster.order("erased");
    cluster.pay("erased");
    PATIENTLY.until(
        "the end", () -> cluster.orders().contains("erased") && cluster.running() == ORDERS);
    cluster.send("POST /v2/process-instances/erasure", "{'filter':{'state':'COMPLETED'}}");
    PATIENTLY.until(
        "the snapshot",
        () -> cluster.json("GET /v2/personal-data/erasure", "").get("files").isEmpty());
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(strings = {"log_.*", "state\\.\\d+", "snapshot\\..*"})
  void shouldFetchThePartitionAtTheStart(String names) throws IOException {
    var random = new SplittableRandom(Seeds.first());
    int victim = random.nextInt(3);
    try (var cluster = start(3)) {
      // given
      cluster.brokers.stop(victim);
      for (Path file : files(victim, names)) BitFlips.inUsedByte(file, random);

      // when
      cluster.brokers.start(victim);

      // then
      assertRepaired(cluster, victim);
    }
  }

  @Test
  void shouldKeepTheFilesAndRefuseToStartWithoutALeader() throws IOException {
    try (var cluster = start(3)) {
      // given
      for (int id = 0; id < 3; id++) cluster.brokers.stop(id);
      List<Path> damaged = files(0, "state\\.\\d+");
      for (Path file : damaged) BitFlips.inText(file, "order-");

      // when
      var refusal = assertThrows(RuntimeException.class, () -> cluster.brokers.start(0));

      // then
      assertTrue(refusal.toString().contains("is damaged"), refusal::toString);
      assertEquals(damaged, files(0, "state\\.\\d+"));
    }
  }

  @Test
  void shouldFetchThePartitionWhenARunningBrokerReadsTheDamage() throws IOException {
    try (var cluster = start(3)) {
      // given
      int victim = new SplittableRandom(Seeds.first()).nextInt(3);
      cluster.brokers.stop(victim);
      cluster.brokers.start(victim);
      List<Path> damaged = files(victim, "state\\.\\d+");
      for (Path file : damaged) BitFlips.inText(file, "order-");
      Path witness = Files.createFile(damaged.getFirst().getParent().resolveSibling("witness"));

      // when
      cluster.pay("order-0");

      // then
      PATIENTLY.until("the files to be set aside", () -> !Files.exists(witness));
      assertRepaired(cluster, victim);
    }
  }

  /// The repaired replica is part of the only majority.
  private void assertRepaired(BackedUpCluster cluster, int victim) throws IOException {
    PATIENTLY.until(
        "the replica to catch up",
        () -> !files(victim, "raft-meta").isEmpty() && files(victim, "catching-up").isEmpty());
    assertEquals(1, files(victim, "raft-meta").size(), "the damaged files are gone");
    cluster.brokers.stop(victim == 1 ? 2 : 1);
    for (int i = 0; i < ORDERS; i++) cluster.pay("order-" + i);
    PATIENTLY.until("all orders to end", () -> cluster.running() == 0);
    assertEquals(ORDERS, cluster.orders().size());
  }

  private List<Path> files(int nodeId, String names) throws IOException {
    try (Stream<Path> all = Files.walk(spec.directoryOf(nodeId).resolve("data/raft"))) {
      return all.filter(file -> file.getFileName().toString().matches(names)).sorted().toList();
    } catch (UncheckedIOException _) {
      // The broker has moved a directory meanwhile.
      return files(nodeId, names);
    }
  }
}
