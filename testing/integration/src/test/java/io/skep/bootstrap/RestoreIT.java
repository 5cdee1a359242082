package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static io.skep.bootstrap.BackedUpCluster.skep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.bootstrap.BackedUpCluster.Run;
import io.skep.harness.ClusterSpec;
import io.skep.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The way from the empty disk of a single broker to its data. Each test has a copy of one store,
/// whose cluster has grown from one partition to two, and so has two ranges. The configuration
/// still has one partition.
@Tag("slow")
@Tag("backup")
class RestoreIT {
  private static final Set<String> ALL = Set.of("first", "second", "last");
  private static final String UNFINISHED = "Run 'skep restore' again";
  private static final String VIEWS = "/v2/saved-views";

  @TempDir static Path shared;
  private static String clusterId;
  private static long olderBackup;
  private static long newerBackup;
  private static Instant shipped;
  private static JsonNode views;

  @TempDir Path directory;
  private final Ports ports = Ports.free();
  private Path store;
  private Path data;
  private Path config;

  @BeforeAll
  static void fillTheStore() {
    var spec = ClusterSpec.in(shared.resolve("broker")).partitions(1);
    try (var cluster = new BackedUpCluster(spec, shared.resolve("store"))) {
      cluster.awaitRanges(1);
      cluster.deploy();
      cluster.order("first");
      saveView(cluster, "In the backup");
      String deleted = saveView(cluster, "Deleted in the log");
      cluster.awaitShipped();
      skep(cluster.addresses(), List.of("cluster", "scale", "--partitions", "2")).ok();
      cluster.awaitRanges(2);
      cluster.order("second");
      cluster.order("erased");
      cluster.pay("erased");
      PATIENTLY.until("the payment", () -> cluster.running() == 2);
      cluster.send("POST /v2/process-instances/erasure", "{'filter':{'state':'COMPLETED'}}");
      cluster.awaitShipped();
      cluster.order("last");
      saveView(cluster, "In the log");
      cluster.send("DELETE %s/%s?version=1".formatted(VIEWS, deleted), "");
      views = cluster.json("GET " + VIEWS, "").get("items");
      shipped = cluster.awaitShipped();
      List<JsonNode> ranges = cluster.ranges();
      clusterId = ranges.getFirst().get("clusterId").asText();
      olderBackup = ranges.getFirst().at("/end/checkpointId").asLong();
      newerBackup = ranges.getLast().at("/end/checkpointId").asLong();
    }
  }

  /// Returns the view's key.
  private static String saveView(BackedUpCluster cluster, String name) {
    String body = "{'name':'%s','path':'tasks','query':'who=mine'}".formatted(name);
    return cluster.json("POST " + VIEWS, body).get("savedViewKey").asText();
  }

  @BeforeEach
  void copyTheStore() throws IOException {
    store = BackedUpCluster.copy(shared.resolve("store"), directory.resolve("store"));
    data = directory.resolve("data");
    var lines = new ArrayList<>(List.of("zeebe.broker.data.directory: " + data));
    BackedUpCluster.settings(store).forEach((key, value) -> lines.add(key + ": " + value));
    config = Files.write(directory.resolve("skep.yaml"), lines);
  }

  @Test
  void shouldRestoreSavedViewsFromLogsAndFromASnapshot() throws IOException {
    // when
    run("restore --to-time=latest").ok();

    // then
    try (var cluster = start()) {
      JsonNode restored = cluster.json("GET " + VIEWS, "").get("items");
      assertEquals(List.of("In the backup", "In the log"), restored.findValuesAsText("name"));
      assertEquals(views, restored);
      cluster.awaitRanges(3);
    }

    // when: unlike the earlier backups, that of the restored cluster has a snapshot
    loseDisk();
    run("restore --to-time=latest").ok();

    // then
    try (var cluster = start()) {
      assertEquals(views, cluster.json("GET " + VIEWS, "").get("items"));
    }
  }

  @Test
  void shouldKeepTheBackupsFromAClusterThatStartedEmpty() throws IOException {
    // given
    String emptyId;
    try (var empty =
        start(
            "skep.broker.backup.keep=1",
            "zeebe.broker.data.backup.schedule=1h",
            "skep.broker.restore.mode=EMPTY")) {
      empty.awaitRanges(3);
      emptyId = empty.ranges().getLast().get("clusterId").asText();
      Path own = store.resolve(empty.ranges().getLast().at("/end/checkpointId").asText());
      empty.backUp();

      // when: an embedded broker does not start this by itself
      var retention = empty.brokers.component(0).scheduledBackups();
      retention.start();
      try {
        PATIENTLY.until("the retention to delete " + own, () -> !Files.exists(own));

        // then
        PATIENTLY.untilAsserted(() -> assertHas(empty.send("GET /health", ""), clusterId));
      } finally {
        retention.stop();
      }
    }
    assertTrue(Files.exists(store.resolve(olderBackup + "/backup.json")));
    loseDisk();
    String refusal = run("restore --to-time=latest").fails();
    assertHas(refusal, "--cluster=" + emptyId);
    assertHas(run("backup verify").fails(), "--cluster=" + emptyId, "--cluster=" + clusterId);
    runPrinted(refusal, "--cluster=" + clusterId);

    // when
    assertHas(run("backup delete --cluster=" + emptyId).fails(), "--yes");
    run("backup delete --cluster=" + emptyId + " --yes").ok();

    // then
    assertFalse(run("backup list").ok().contains(emptyId));
    assertHas(run("backup verify").ok(), clusterId);
    assertEquals(ALL, restoredOrders());
  }

  @Test
  void shouldNotStartAfterAKilledRestore() throws Exception {
    // given: a pipe without a writer holds the restore up
    Path file = store.resolve(newerBackup + "/partition-2.json");
    Path aside = Files.move(file, directory.resolve("aside"));
    assertEquals(0, new ProcessBuilder("mkfifo", file.toString()).start().waitFor());
    try (var restore = program("restore", "--to-time=latest")) {
      PATIENTLY.until(() -> Files.exists(data.resolve("raft.unfinished")), restore::output);
      restore.kill();
      assertEquals(137, restore.exitCode(), restore::output);
    }
    Files.delete(file);
    Files.move(aside, file);

    // when
    try (var broker = broker()) {
      // then
      broker.line(UNFINISHED);
      assertEquals(1, broker.exitCode());
    }
    run("restore --to-time=latest").ok();
    assertEquals(ALL, restoredOrders());
  }

  @Test
  void shouldNotStartAfterAFailedRestore() throws IOException {
    // given
    Path file = store.resolve(newerBackup + "/partition-2/history/partition-2.db");
    byte[] intact = Files.readAllBytes(file);
    byte[] flipped = intact.clone();
    flipped[flipped.length / 2] ^= 1;
    Files.write(file, flipped);
    assertHas(run("restore --to-time=latest").fails(), "partition-2.db");

    // when
    var refusal = assertThrows(RuntimeException.class, () -> start().close());

    // then
    assertHas(refusal.toString(), UNFINISHED);
    Files.write(file, intact);
    run("restore --to-time=latest").ok();
    assertEquals(ALL, restoredOrders());
  }

  @Test
  void shouldNotSkipANewerBackupThatLacksAManifest() throws IOException {
    // given
    Files.delete(store.resolve(newerBackup + "/partition-1.json"));

    // when
    String unverified = run("backup verify").fails();
    String refusal = run("restore --to-time=latest").fails();

    // then
    assertHas(unverified, "backup " + newerBackup);
    assertHas(refusal, "backup " + newerBackup);
    runPrinted(unverified, "--backup=" + olderBackup);
    runPrinted(refusal, "--backup=" + olderBackup);
    assertEquals(Set.of("first"), restoredOrders());
  }

  @Test
  void shouldNameTheLastGoodTimeBeforeATruncatedLogFile() throws IOException {
    // given
    Path last;
    try (Stream<Path> files = Files.list(store.resolve(newerBackup + "/log/1"))) {
      last =
          files
              .filter(each -> each.toString().endsWith(".log"))
              .max(Comparator.comparingLong(RestoreIT::firstIndex))
              .orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(last);
    Files.write(last, Arrays.copyOf(bytes, bytes.length / 2));

    // when
    String unverified = run("backup verify").fails();
    String refusal = run("restore --to-time=latest").fails();

    // then
    assertHas(unverified, last.getFileName().toString());
    assertHas(refusal, last.getFileName().toString());
    runPrinted(unverified, "--to-time=2");
    runPrinted(refusal, "--to-time=2");
    Set<String> orders = restoredOrders();
    assertTrue(orders.containsAll(Set.of("first", "second")), orders::toString);
  }

  private static long firstIndex(Path logFile) {
    return Long.parseLong(logFile.getFileName().toString().split("-", -1)[0]);
  }

  @Test
  void shouldSkipAnErasureOnlyForATimeBeforeIt() throws IOException {
    // given
    String name =
        Json.MAPPER.readTree(run("backup list-erasures --json").ok()).at("/0/name").asText();

    // when
    String refusal = run("restore --to-time=latest --skip-erasure=" + name).fails();

    // then
    assertHas(refusal, "Expected a time before the erasure " + name);
    assertFalse(run("restore --to-time=latest --skip-erasure=typo").fails().contains("closest"));
    runPrinted(refusal, "--skip-erasure=" + name);
    assertFalse(restoredOrders().contains("last"));
  }

  @Test
  void shouldFailToVerifyAStoreThatHasStoppedGrowing() {
    assertHas(run("backup verify --max-age=1h").ok(), "Partition 2: replayed");
    assertHas(run("backup verify --max-age=1ms").fails(), "at most 1ms old");
  }

  @Test
  void shouldListTheStoreWithoutACluster() {
    assertHas(run("backup list").ok(), "" + olderBackup, "" + newerBackup, "COMPLETED");
    String ranges = run("backup list --ranges").ok();
    assertTrue(ranges.matches("(?s).*RESTORABLE.*GAP.*RESTORABLE.*" + clusterId + ".*"), ranges);
    assertHas(run("backup list-erasures").ok(), clusterId);
    assertFalse(Files.exists(data));
  }

  @Test
  void shouldWaitForADecisionAndThenRestoreOnlyOnceToThatTime() throws Exception {
    for (int start = 1; start <= 2; start++)
      try (var broker = broker()) {
        assertWaits(broker, "waits for your decision");
      }

    // when
    String[] decision = {
      "--skep.broker.restore.mode=RESTORE", "--skep.broker.restore.toTime=" + shipped
    };
    try (var broker = broker(decision)) {
      // then
      broker.line("the backup's number of partitions (2), not the configured one (1)");
      Program.awaitOk(ports.monitoring(), "/ready");
      var address = Map.of("SKEP_ADDRESS", "http://127.0.0.1:" + ports.rest());
      PATIENTLY.untilAsserted(
          () -> {
            String found = skep(address, List.of("instance", "list", "--json")).ok();
            assertEquals(ALL.size(), found.split("\"processInstanceKey\"", -1).length - 1, found);
          });
      PATIENTLY.value(
          () -> run("backup list --ranges").ok(),
          ranges -> ranges.matches("(?s)(.*RESTORABLE){3}.*"),
          ranges -> "Expected a range of the restored cluster, but: " + ranges);
    }

    // when: the time is still set at the next loss
    loseDisk();
    try (var broker = broker(decision)) {
      // then
      assertWaits(broker, "has been restored since and has later data");
    }
  }

  private void assertWaits(Program broker, String reason) throws Exception {
    broker.line(reason);
    PATIENTLY.value(
        () -> Program.read(ports.monitoring(), "/health").body(),
        health -> health.contains(reason),
        health -> "Expected the reason in " + health);
    assertEquals(503, Program.read(ports.monitoring(), "/ready").statusCode());
  }

  private Run run(String command) {
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.add("--config=" + config);
    return skep(Map.of(), words);
  }

  /// Runs the command with this option that a failure suggests.
  private static void runPrinted(String failure, String option) {
    String command =
        failure
            .lines()
            .filter(line -> line.startsWith("  skep ") && line.contains(option))
            .findFirst()
            .orElseThrow(() -> new AssertionError("Expected " + option + " in " + failure));
    skep(Map.of(), Stream.of(command.strip().split(" ")).skip(1).toList()).ok();
  }

  private BackedUpCluster start(String... settings) {
    return new BackedUpCluster(ClusterSpec.in(directory).partitions(1).with(settings), store);
  }

  private Set<String> restoredOrders() {
    try (var cluster = start()) {
      return cluster.orders();
    }
  }

  private Program broker(String... settings) throws IOException {
    var arguments =
        new ArrayList<>(
            List.of(
                "broker",
                "--zeebe.broker.network.host=127.0.0.1",
                "--zeebe.broker.gateway.network.port=" + ports.gateway(),
                "--zeebe.broker.network.commandApi.port=" + ports.command(),
                "--zeebe.broker.network.internalApi.port=" + ports.internal(),
                "--zeebe.broker.network.monitoringApi.port=" + ports.monitoring(),
                "--server.port=" + ports.rest()));
    arguments.addAll(List.of(settings));
    return program(arguments.toArray(String[]::new));
  }

  private Program program(String... arguments) throws IOException {
    return Program.script(
        directory,
        Map.of("JAVA_OPTS", "-XX:TieredStopAtLevel=1"),
        Stream.concat(Stream.of(arguments), Stream.of("--config=" + config))
            .toArray(String[]::new));
  }

  private void loseDisk() throws IOException {
    Files.move(data, directory.resolve("lost"));
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts)
      assertTrue(text.contains(part), () -> "Expected '%s' in: %s".formatted(part, text));
  }
}
