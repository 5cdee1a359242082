package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.harness.ClusterSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Workers and other systems still hold the keys of a cluster that has lost its disks.
@Tag("slow")
@Tag("backup")
class LostDiskKeysTest {
  private static final int PARTITIONS = 2;

  @TempDir Path directory;

  private BackedUpCluster startOnNewDisk(String name, String... settings) {
    var spec = ClusterSpec.in(directory.resolve(name)).partitions(PARTITIONS).with(settings);
    return new BackedUpCluster(spec, directory.resolve("store"));
  }

  /// Starts an instance on each partition, and returns their keys by partition ID.
  private static Map<Integer, Long> startInstances(BackedUpCluster cluster) {
    var keys = new TreeMap<Integer, Long>();
    cluster.deploy();
    BackedUpCluster.PATIENTLY.until(
        "an instance on each partition",
        () -> {
          String order = "{'processDefinitionId':'order','variables':{'order':'1'}}";
          long key =
              cluster.json("POST /v2/process-instances", order).get("processInstanceKey").asLong();
          keys.put(Routing.ofKey(key), key);
          return keys.size() == PARTITIONS;
        });
    return keys;
  }

  @Test
  void shouldWaitForADecisionByDefault() {
    // given
    try (var lost = startOnNewDisk("lost")) {
      lost.awaitRanges(1);
    }

    // when
    var refusal = assertThrows(RuntimeException.class, () -> startOnNewDisk("new").close());

    // then
    assertTrue(refusal.getMessage().contains("waits for your decision"), refusal::getMessage);
  }

  @Test
  void shouldCreateAMissingStoreUnlessAModeIsSet() {
    // when
    var refusal =
        assertThrows(
            RuntimeException.class,
            () -> startOnNewDisk("set", "skep.broker.restore.mode=WAIT").close());

    // then
    assertTrue(refusal.getMessage().contains("does not exist"), refusal::getMessage);
    try (var first = startOnNewDisk("default")) {
      first.awaitRanges(1);
      assertTrue(Files.isDirectory(directory.resolve("store")));
    }
  }

  @Test
  void shouldContinueAboveTheLostKeysAfterAnEmptyStart() {
    // given
    Map<Integer, Long> lostKeys;
    try (var lost = startOnNewDisk("lost")) {
      lost.awaitRanges(1);
      lostKeys = startInstances(lost);
    }

    // when
    try (var empty = startOnNewDisk("new", "skep.broker.restore.mode=EMPTY")) {
      assertEquals(0, empty.running());
      Map<Integer, Long> keys = startInstances(empty);

      // then
      lostKeys.forEach(
          (partition, key) ->
              assertTrue(keys.get(partition) > key + 1_000, lostKeys + " and then " + keys));
    }
  }
}
