package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.backup.BackupSettings;
import io.skep.adapter.backup.RestoreSource;
import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.history.store.run.Run;
import io.skep.adapter.raft.RestoredData;
import io.skep.harness.ClusterSpec;
import io.skep.port.out.LogException;
import io.skep.port.out.backup.RestorePoint;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores backups in which a file of the history is damaged.
@Tag("slow")
@Tag("backup")
class DamagedHistoryTest {
  private static final Set<String> RUNNING = Set.of("a", "b", "c");

  /// It runs in the backup's snapshot, and ends in the log after it.
  private static final String LATE = "late";

  @TempDir static Path original;
  private static long backupId;

  /// In the order of their ends.
  private static final List<String> ended = new ArrayList<>();

  @TempDir Path directory;
  private Path store;
  private StoredBackups backups;

  @BeforeAll
  static void backUpTwoSegments() throws IOException {
    Path store = original.resolve("store");
    try (var cluster = new BackedUpCluster(spec(original), store)) {
      cluster.awaitRanges(1);
      cluster.deploy();
      RUNNING.forEach(cluster::order);
      cluster.order(LATE);
      takeSnapshot(cluster);
      cluster.pay(LATE);
      ended.add(LATE);
      endOrders(cluster, original, 2);
      awaitHistory(cluster, ordersWithout(List.of()));
      backupId = cluster.backUp();
    }
  }

  /// An erasure takes one. The log in a later backup then no longer has the running instances.
  private static void takeSnapshot(BackedUpCluster cluster) {
    cluster.order("erased");
    cluster.pay("erased");
    PATIENTLY.until(
        "the order to end",
        () -> cluster.orders().contains("erased") && cluster.running() == RUNNING.size() + 1);
    cluster.send("POST /v2/process-instances/erasure", "{'filter':{'state':'COMPLETED'}}");
    PATIENTLY.until(
        "the files to be replaced",
        () -> cluster.json("GET /v2/personal-data/erasure", "").get("files").isEmpty());
  }

  private static void awaitHistory(BackedUpCluster cluster, Set<String> expected) {
    PATIENTLY.until(
        "the history",
        () -> cluster.orders().equals(expected) && cluster.running() == RUNNING.size());
  }

  private static ClusterSpec spec(Path directory) {
    return ClusterSpec.in(directory)
        .partitions(1)
        .with(Map.of("skep.broker.history.segmentSize", "16KB"));
  }

  private static void endOrders(BackedUpCluster cluster, Path directory, int segments) {
    Path data = spec(directory).directoryOf(0).resolve("data");
    var random = new Random(1);
    PATIENTLY.until(
        "the segments",
        () -> {
          String order = new BigInteger(750, random).toString(Character.MAX_RADIX);
          cluster.order(order);
          cluster.pay(order);
          ended.add(order);
          return segments(data).size() >= segments;
        });
  }

  private static List<Path> segments(Path parent) throws IOException {
    return files(parent, false);
  }

  /// Segments and runs have the same directory, and names of the same form.
  private static List<Path> files(Path parent, boolean areRuns) throws IOException {
    Path directory = parent.resolve("history/partition-1.segments");
    if (!Files.exists(directory)) return List.of();
    try (Stream<Path> files = Files.list(directory)) {
      var found = new ArrayList<Path>();
      for (Path file : files.filter(each -> each.toString().matches(".*crc-\\w{8}")).toList())
        if (Run.isOne(file) == areRuns) found.add(file);
      found.sort(Comparator.comparingLong(DamagedHistoryTest::positionOf));
      return Collections.unmodifiableList(found);
    } catch (NoSuchFileException _) {
      // The broker has merged a run meanwhile.
      return files(parent, areRuns);
    }
  }

  private static long positionOf(Path segment) {
    return Long.parseLong(segment.getFileName().toString().replaceFirst("-.*", ""));
  }

  /// Segments follow the order of ends, and their names have the number of instances.
  private static List<String> ordersIn(Path segment) throws IOException {
    int from = 0;
    for (Path each : segments(segment.getParent().getParent().getParent())) {
      int count = Integer.parseInt(each.getFileName().toString().split("[-.]", -1)[1]);
      if (each.equals(segment)) return ended.subList(from, from + count);
      from += count;
    }
    throw new AssertionError(segment + " is no segment");
  }

  private static Set<String> ordersWithout(List<String> lost) {
    var orders = new TreeSet<>(RUNNING);
    orders.addAll(ended);
    lost.forEach(orders::remove);
    return orders;
  }

  @BeforeEach
  void copyStore() throws IOException {
    store = BackedUpCluster.copy(original.resolve("store"), directory.resolve("store"));
    backups =
        new StoredBackups(new BackupSettings(BackupSettings.Kind.FILESYSTEM, store, null, 0, "1"));
  }

  private static void flip(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
  }

  private void restore(ClusterSpec spec, int nodeId, RestoreSource source) {
    var settings =
        List.of(
            "zeebe.broker.data.directory=" + spec.directoryOf(nodeId).resolve("data"),
            "zeebe.broker.network.host=127.0.0.1",
            "zeebe.broker.cluster.nodeId=" + nodeId,
            "zeebe.broker.cluster.clusterSize=" + spec.brokers(),
            "zeebe.broker.cluster.replicationFactor=" + spec.brokers(),
            "zeebe.broker.cluster.initialContactPoints=127.0.0.1:1",
            "zeebe.broker.cluster.partitionsCount=1");
    var inputs = new Inputs(settings, Map.of(), Map.of(), null, directory, directory);
    BrokerConfig config = BrokerConfig.ofEmbedded(Configuration.load(Role.BROKER, inputs));
    new RestoredData(config.internalApi(), source, backups.logs(), RestorePoint.of(backupId))
        .restore(config.partitions().distribution());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldContinueWithoutADamagedSegment(int brokers) throws IOException {
    // given
    Path segment = segments(store.resolve(backupId + "/partition-1")).getFirst();
    Set<String> kept = ordersWithout(ordersIn(segment));
    flip(segment);
    ClusterSpec spec = spec(directory).brokers(brokers);
    assertThrows(
        LogException.class, () -> restore(spec, 0, new RestoreSource(backups, Set.of(), false)));

    // when
    for (int id = 0; id < brokers; id++) {
      var source = new RestoreSource(backups, Set.of(), true);
      restore(spec, id, source);
      assertEquals(1, source.skippedSegments().size());
    }

    // then
    try (var cluster = new BackedUpCluster(spec, store)) {
      assertEquals(1, gaps(cluster).size());
      assertEquals(kept, cluster.orders());
      assertWorksAndBacksUp(cluster);
    }
  }

  @Test
  void shouldFindNoInstanceOfTheNewestSegmentIfItIsLeftOut() throws IOException {
    // given
    Path segment = segments(store.resolve(backupId + "/partition-1")).getLast();
    Set<String> kept = ordersWithout(ordersIn(segment));
    flip(segment);
    ClusterSpec spec = spec(directory);

    // when
    restore(spec, 0, new RestoreSource(backups, Set.of(), true));

    // then
    try (var cluster = new BackedUpCluster(spec, store)) {
      assertEquals(1, gaps(cluster).size());
      assertEquals(kept, cluster.orders());
      assertEachInstanceOnce(cluster, kept.size());
      assertWorksAndBacksUp(cluster);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldFindEachInstanceOnceAndInItsStateIfARunIsLeftOut(int brokers) throws IOException {
    // given
    Path partition = store.resolve(backupId + "/partition-1");
    flip(files(partition, true).getFirst());
    var packed = new TreeSet<>(RUNNING);
    for (Path segment : segments(partition)) packed.addAll(ordersIn(segment));
    ClusterSpec spec = spec(directory).brokers(brokers);

    // when
    for (int id = 0; id < brokers; id++)
      restore(spec, id, new RestoreSource(backups, Set.of(), true));

    // then
    try (var cluster = new BackedUpCluster(spec, store)) {
      assertEquals(1, gaps(cluster).size());
      Set<String> found = cluster.orders();
      assertTrue(found.containsAll(packed), found::toString);
      assertEachInstanceOnce(cluster, found.size());
      assertWorksAndBacksUp(cluster);
    }
  }

  @Test
  void shouldSayWhatARestoreWithoutARunLoses() throws IOException {
    // given
    Path run = files(store.resolve(backupId + "/partition-1"), true).getFirst();
    flip(run);

    // when
    String report =
        BackedUpCluster.skep(
                "restore",
                store,
                "--backup=" + backupId,
                "--skip-damaged-history",
                "--to=" + directory.resolve("data"))
            .ok();

    // then
    assertTrue(report.contains(run.getFileName().toString()), report);
    assertTrue(report.contains("the past of all running instances"), report);
    assertTrue(report.contains("audit log entries"), report);
  }

  private static void assertEachInstanceOnce(BackedUpCluster cluster, int instances) {
    JsonNode found = cluster.json("POST /v2/process-instances/search", "{'page':{'limit':10000}}");
    List<String> keys = found.findValuesAsText("processInstanceKey");
    assertEquals(instances, Set.copyOf(keys).size());
    assertEquals(instances, keys.size(), keys::toString);
    assertEquals(instances, found.at("/page/totalItems").asInt());
  }

  @Test
  void shouldContinueWithoutADamagedLiveFile() throws IOException {
    flip(store.resolve(backupId + "/partition-1/history/partition-1.db"));
    ClusterSpec spec = spec(directory);

    restore(spec, 0, new RestoreSource(backups, Set.of(), true));

    try (var cluster = new BackedUpCluster(spec, store)) {
      assertEquals(1, gaps(cluster).size());
      assertWorksAndBacksUp(cluster);
    }
  }

  private static JsonNode gaps(BackedUpCluster cluster) {
    return PATIENTLY
        .valueOrLast(
            () -> cluster.json("GET /v2/history/status", "").at("/partitions/0"),
            status -> status.path("state").asText().equals("READY"))
        .get("gaps");
  }

  private void assertWorksAndBacksUp(BackedUpCluster cluster) throws IOException {
    assertEquals(RUNNING.size(), cluster.running());
    assertTrue(cluster.orders().containsAll(RUNNING));
    cluster.awaitRanges(2);
    cluster.pay("a");
    PATIENTLY.until("the payment", () -> cluster.running() == RUNNING.size() - 1);
    long next = cluster.backUp();
    cluster.awaitShipped();
    assertTrue(backups.find(next).isComplete());
    assertEquals(List.of(), backups.partition(next, 1).damages());
  }
}
