package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Brokers 0 and 1 come back without the data that broker 2 has.
@Tag("slow")
@Tag("cluster")
@Timeout(420)
class LostMajorityIT {
  private static final String READMIT = "SKEP_BROKER_DATA_READMIT";
  private static final List<Integer> LOST = List.of(0, 1);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private ThreeBrokers cluster;

  @BeforeEach
  void startWithInstances() {
    cluster = new ThreeBrokers(directory);
    cluster.start();
    try (var client = cluster.broker(0).client()) {
      Models.deploy(client, Models.oneTask("wait", "never"));
    }
    create(5);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void shouldWaitAfterTwoLostDisksAndContinueFromACopyOfTheSurvivor() throws IOException {
    // when: they are started as an orchestrator does by itself
    LOST.forEach(id -> cluster.broker(id).kill());
    LOST.forEach(cluster::emptyDisk);
    LOST.forEach(id -> cluster.broker(id).launch());

    // then
    for (int id : LOST) {
      assertEquals(1, cluster.broker(id).exitCode(), cluster.broker(id)::log);
      assertTrue(cluster.broker(id).log().contains("readmit=true"), cluster.broker(id)::log);
    }

    // when: the operator follows that message
    LOST.forEach(id -> cluster.broker(id).with(READMIT, true).launch().without(READMIT));

    // then
    for (int id : LOST) awaitHold(id, "catching_up", "has no vote until it has caught up");
    awaitHold(2, "no_majority", "brokers [0, 1] have no data");
    for (int id = 0; id < 3; id++) {
      SkepProcess broker = cluster.broker(id);
      cluster.await("an explanation", () -> broker.log().contains("Partition 1 is unavailable"));
      assertEquals(0, cluster.leadingTerm(id), broker::log);
    }
    cluster.await(
        "a topology without healthy replicas",
        () -> {
          var topology = cluster.rest(2).get("/v2/topology").json();
          return Set.copyOf(topology.findValuesAsText("health")).equals(Set.of("unhealthy"));
        });

    // when: the operator copies the survivor's partitions by hand
    cluster.broker(0).kill();
    cluster.broker(2).kill();
    replacePartitions(cluster.data(0), cluster.data(2));
    cluster.broker(0).launch();
    cluster.broker(2).launch();

    // then
    for (int id = 0; id < 3; id++) awaitHealth(id);
    assertEquals(5, instances());
  }

  @Test
  void shouldStopABrokerThatReturnsWithItsOldDiskAfterARestore() {
    // given
    cluster.backUp(1);
    create(3);
    cluster.close();
    Map<String, Long> entries = logFiles(2);
    cluster.restoreDisks(1, 0, 1);

    // when
    for (int id = 0; id < 3; id++) cluster.broker(id).launch();

    // then
    awaitHold(2, "other_history", "keep their files");
    for (int id : LOST) awaitHealth(id);
    assertEquals(5, instances());
    assertTrue(cluster.broker(2).log().contains("another history"), cluster.broker(2)::log);
    assertFalse(entries.isEmpty());
    assertEquals(entries, logFiles(2));
  }

  private void create(int count) {
    try (var client = cluster.broker(0).client()) {
      for (int i = 0; i < count; i++) Models.create(client, "wait");
    }
    long committed = committedIndex(0);
    cluster.await("broker 2 to have them", () -> committedIndex(2) >= committed);
  }

  private long committedIndex(int id) {
    var monitoring = new RestApi(cluster.broker(id).ports.monitoring());
    return monitoring.get("/actuator/partitions").json().at("/1/committedIndex").asLong();
  }

  private int instances() {
    return patiently(() -> cluster.rest(0).post("/v2/process-instances/search", "{}"))
        .at("/page/totalItems")
        .asInt();
  }

  private void awaitHealth(int id) {
    SkepProcess broker = cluster.broker(id).awaitReady();
    cluster.await("a healthy broker " + id, () -> broker.page("/health").statusCode() == 200);
  }

  private void awaitHold(int id, String reason, String detail) {
    SkepProcess broker = cluster.broker(id);
    String series = "skep_replica_held{partition=\"1\",reason=\"%s\"} 1".formatted(reason);
    cluster.await(
        "broker %d to report %s".formatted(id, reason),
        () ->
            page(broker, "/metrics").contains(series) && page(broker, "/health").contains(detail));
    assertEquals(503, broker.page("/health").statusCode());
  }

  private static String page(SkepProcess broker, String path) {
    try {
      return broker.page(path).body();
    } catch (UncheckedIOException _) {
      // It does not listen yet.
      return "";
    }
  }

  /// A hash of the entries in each file of the log. Ratis renames the open file when it starts, and
  /// cuts off the zeros at its end.
  private Map<String, Long> logFiles(int id) {
    var hashes = new TreeMap<String, Long>();
    try (Stream<Path> files = Files.walk(cluster.data(id).resolve("raft"))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (!name.startsWith("log_")) continue;
        long hash = 0;
        for (byte each : Files.readAllBytes(file)) if (each != 0) hash = 31 * hash + each;
        hashes.put(name.replaceAll("inprogress_|-\\d+", ""), hash);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return hashes;
  }

  private void replacePartitions(Path data, Path survivor) throws IOException {
    Path from = survivor.resolve("raft/partitions");
    Path to = data.resolve("raft/partitions");
    Files.move(to, directory.resolve("replaced"));
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) Files.copy(file, to.resolve(from.relativize(file)));
    }
  }
}
