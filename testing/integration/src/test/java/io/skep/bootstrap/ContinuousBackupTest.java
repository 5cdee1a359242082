package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static io.skep.bootstrap.BackedUpCluster.skep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the manual's runbooks with one broker of three partitions.
@Tag("slow")
@Tag("backup")
class ContinuousBackupTest {
  private static final Path PAGE = Path.of("../../docs/operate/backups.md");

  @TempDir Path directory;

  private Path store() {
    return directory.resolve("backups");
  }

  private BackedUpCluster start(String name) {
    return new BackedUpCluster(ClusterSpec.in(directory.resolve(name)), store());
  }

  /// The code blocks of a kind below a heading of the manual.
  private static List<String> blocks(String heading, String kind) throws IOException {
    String page = Files.readString(PAGE);
    String section = page.substring(page.indexOf("# " + heading + "\n")).split("\n#", -1)[0];
    return Pattern.compile("(?s)```" + kind + "\n(.*?)```")
        .matcher(section)
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  /// Runs the commands of one block, with the page's configuration and this test's paths and time.
  private String run(String block, String broker, Instant time, Map<String, String> variables)
      throws IOException {
    Path config = directory.resolve(broker + ".yaml");
    Files.writeString(
        config,
        blocks("Continuous backups", "yaml").getFirst().replace("/mnt/backups", store().toString())
            + "zeebe.broker.cluster.partitionsCount: 3\nzeebe.broker.data.directory: "
            + directory.resolve(broker).resolve("data"));
    var printed = new StringBuilder();
    for (String line : block.strip().lines().toList()) {
      List<String> words =
          Stream.of(line.strip().split(" "))
              .map(word -> word.replace("/etc/skep/skep.yaml", config.toString()))
              .map(word -> word.replace("2026-12-28T04:16:55Z", time.toString()))
              .toList();
      assertEquals("skep", words.getFirst());
      printed.append(skep(variables, words.subList(1, words.size())).ok());
    }
    return printed.toString();
  }

  @Test
  void shouldRestoreToATimeAndToTheLatestMomentAsTheRunbooksSay() throws IOException {
    List<String> goBack = blocks("Runbook: go back to an earlier time", "sh");
    List<String> allLost = blocks("Runbook: all disks are lost", "sh");
    Instant time;
    long second;

    // given: work before and after a time, a restart, and a second backup
    try (var cluster = start("first")) {
      cluster.awaitRanges(1);
      cluster.deploy();
      List.of("a", "b", "c", "d").forEach(cluster::order);
      cluster.pay("a");
      cluster.upload("invoice", "42 euros");
      PATIENTLY.until("the payment", () -> cluster.running() == 3);
      cluster.brokers.stop(0);
      cluster.brokers.start(0);
      cluster.order("e");
      time = cluster.awaitShipped();
      cluster.order("mistake");
      cluster.send("DELETE /v2/documents/invoice", "");
      second = cluster.backUp();
      cluster.order("another mistake");
      cluster.awaitShipped();
      assertEquals(1, cluster.ranges().size());

      String checked = run(goBack.getFirst(), "back", time, cluster.addresses());
      assertTrue(
          checked.matches("(?s).*RESTORABLE.* to " + second + ".*Verified backup.*"), checked);
    }
    Path original = BackedUpCluster.copy(store(), directory.resolve("original"));

    // when
    run(goBack.getLast(), "back", time, Map.of());

    // then
    try (var cluster = start("back")) {
      assertEquals(Set.of("a", "b", "c", "d", "e"), cluster.orders());
      assertEquals("42 euros", cluster.send("GET /v2/documents/invoice", ""));
      cluster.awaitRanges(2);
      assertEquals(1, cluster.state().get("gaps").size());
      cluster.pay("b");
      cluster.order("f");
      PATIENTLY.until("the payment", () -> cluster.running() == 4);
      // The stop ships the rest.
    }
    assertSameFiles(original, store());

    // when
    String restored = run(allLost.getFirst(), "latest", time, Map.of());

    // then
    assertTrue(restored.contains("and the shipped log up to"), restored);
    try (var cluster = start("latest")) {
      assertEquals(Set.of("a", "b", "c", "d", "e", "f"), cluster.orders());
      assertEquals(4, cluster.running());
      cluster.awaitRanges(3);
      String shown = run(allLost.getLast(), "latest", time, cluster.addresses());
      assertTrue(shown.matches("(?s).*RESTORABLE.*GAP.*RESTORABLE.*GAP.*RESTORABLE.*"), shown);
      assertErasureNamesTheLogs(cluster, second);
      assertRangeOutlastsTheCompaction(cluster);
    }
    String verified = run(blocks("Rehearse a restore", "sh").getFirst(), "none", time, Map.of());
    assertTrue(verified.contains("Partition 3: replayed"), verified);
  }

  /// The restored cluster has written nothing into the backups of the former one.
  private static void assertSameFiles(Path before, Path after) throws IOException {
    try (Stream<Path> backups = Files.list(before)) {
      for (Path backup :
          backups.filter(each -> each.getFileName().toString().matches("\\d+")).toList())
        assertEquals(contents(backup), contents(after.resolve(backup.getFileName())));
    }
  }

  private static Map<Path, Integer> contents(Path directory) throws IOException {
    var contents = new TreeMap<Path, Integer>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        contents.put(directory.relativize(file), Arrays.hashCode(Files.readAllBytes(file)));
    }
    return contents;
  }

  /// An erasure takes snapshots and deletes the log at once, so the last backup has a snapshot.
  private static void assertRangeOutlastsTheCompaction(BackedUpCluster cluster) {
    JsonNode from = cluster.ranges().getLast().get("from");
    PATIENTLY.until(
        "the files to be replaced",
        () -> cluster.json("GET /v2/personal-data/erasure", "").get("files").isEmpty());
    JsonNode backup = cluster.json("GET /v2/backups/runtime/" + cluster.backUp(), "");
    assertTrue(backup.at("/details/0/snapshotId").isTextual(), backup::toString);
    cluster.order("g");
    cluster.awaitShipped();
    assertEquals(from, cluster.ranges().getLast().get("from"));
  }

  private void assertErasureNamesTheLogs(BackedUpCluster cluster, long backupId) {
    JsonNode receipt =
        cluster.json("POST /v2/process-instances/erasure", "{'filter':{'state':'COMPLETED'}}");
    assertTrue(
        receipt.toString().matches(".*\"place\":\"shipped-logs\"[^}]*\"" + backupId + "\".*"),
        receipt::toString);
    String status = skep(cluster.addresses(), List.of("instance", "show-erasure")).ok();
    assertTrue(status.matches("(?s).*the shipped logs of .*" + backupId + ".*"), status);

    cluster.send("DELETE /v2/backups/runtime/" + backupId, "");
    assertFalse(Files.exists(store().resolve(Long.toString(backupId))));
  }
}
