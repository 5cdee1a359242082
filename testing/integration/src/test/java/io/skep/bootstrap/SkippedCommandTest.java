package io.skep.bootstrap;

import static io.skep.bootstrap.BackedUpCluster.PATIENTLY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.harness.ClusterSpec;
import io.skep.port.in.NodeStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Follows the runbook for a command that stops every replica.
@Tag("slow")
@Tag("replication")
@Isolated("It reads the brokers' log from standard error")
class SkippedCommandTest {
  private static final String KEY = "skep.broker.data.skipCommands";
  private static final String CARD = "4111-planted";
  private static final Pattern STOP =
      Pattern.compile(
          "Partition 1 has stopped: command 1 of log entry (\\d+) \\(CreateProcessInstance bpmnProcessId=reminder .*"
              + "skipCommands=(\\S+)\\. .*docs/operate/crash-loops.md");

  @TempDir Path directory;
  @AutoClose private final FaultyZone zone = FaultyZone.register();
  private final PrintStream standardError = System.err;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @BeforeEach
  void captureLog() {
    System.setErr(new PrintStream(log, true, UTF_8));
  }

  @AfterEach
  void showLog() {
    System.setErr(standardError);
    standardError.print(log.toString(UTF_8));
  }

  @Test
  void shouldContinueWithoutTheCommandThatTheLogLineNames() throws Exception {
    // given
    ClusterSpec spec = ClusterSpec.in(directory).brokers(3).partitions(1);
    Path store = directory.resolve("store");
    Matcher stop;
    try (var cluster = new BackedUpCluster(spec, store)) {
      deploy(cluster);
      cluster.order("before");
      cluster.awaitRanges(1);
      breakZone();

      // when
      Thread client = Thread.startVirtualThread(() -> startReminder(cluster));
      stop = awaitStop();
      PATIENTLY.until("a majority to stop", () -> stopped(cluster.brokers).size() >= 2);
      client.interrupt();

      // then a restart would not help, so no probe asks for one
      for (int nodeId = 0; nodeId < 3; nodeId++) {
        NodeStatus status = cluster.brokers.component(nodeId).status();
        assertTrue(status.liveness().isUp());
        assertTrue(status.partitions().getFirst().appliedIndex() < Long.parseLong(stop.group(1)));
      }
    }
    String id = stop.group(2);
    long index = Long.parseLong(stop.group(1));
    JsonNode listed = listReminder(spec.directoryOf(holderOf(spec, id)));
    assertEquals(id, listed.get("id").asText());
    assertEquals(index, listed.get("index").asLong());

    // when
    try (var cluster = new BackedUpCluster(spec.with(KEY + "=" + id), store)) {
      cluster.order("after");

      // then
      assertEquals(Set.of("before", "after"), cluster.orders());
      assertEquals(2, cluster.running());
      for (int nodeId = 0; nodeId < 3; nodeId++) {
        NodeStatus status = cluster.brokers.component(nodeId).status();
        PATIENTLY.until(
            "a checkpoint", () -> status.partitions().getFirst().snapshotIndex() >= index);
      }
      cluster.awaitShipped();
    }
    String verified = BackedUpCluster.skep("backup verify", store, "--" + KEY + "=" + id).ok();
    assertTrue(verified.contains("skipped command 1 of log entry " + index), verified);

    // when the setting is removed, then
    try (var cluster = new BackedUpCluster(spec, store)) {
      assertEquals(2, cluster.running());
    }
  }

  /// A single replica stores an entry only after it has run, so only a replay can fail.
  @Test
  void shouldRefuseToSkipAnAcknowledgedCommand() throws Exception {
    // given
    ClusterSpec spec = ClusterSpec.in(directory).partitions(1);
    Path store = directory.resolve("store");
    try (var cluster = new BackedUpCluster(spec, store)) {
      deploy(cluster);
      startReminder(cluster);
      cluster.order("later");
    }
    breakZone();
    String skip = KEY + "=" + listReminder(directory).get("id").asText();

    // when, then
    try (var _ = start(spec)) {
      assertEquals(skip, KEY + "=" + awaitStop().group(2));
    }
    try (var _ = start(spec.with(skip, "skep.broker.data.acceptChangedOutcomes=true"))) {
      PATIENTLY.until("a refusal", () -> log.toString(UTF_8).contains("show that a leader has"));
    }

    // when the cause is removed, then
    zone.close();
    try (var cluster = new BackedUpCluster(spec, store)) {
      assertEquals(2, cluster.running());
    }
  }

  private void breakZone() {
    zone.onUse(
        () -> {
          throw new InternalError("The zone's rules are broken");
        });
  }

  /// Starts a single broker that will not become ready.
  private static InJvmCluster start(ClusterSpec spec) {
    return new InJvmCluster(spec).startUnready();
  }

  private void deploy(BackedUpCluster cluster) throws IOException {
    cluster.deploy();
    Path model = Files.writeString(directory.resolve("reminder.bpmn"), FaultyZone.MODEL);
    BackedUpCluster.skep(cluster.addresses(), List.of("deploy", model.toString())).ok();
  }

  private void startReminder(BackedUpCluster cluster) {
    BackedUpCluster.skep(
        cluster.addresses(), List.of("start", "reminder", "--variables", zone.variables(CARD)));
  }

  private Matcher awaitStop() {
    return PATIENTLY.value(
        () -> STOP.matcher(log.toString(UTF_8)), Matcher::find, _ -> "Expected a replica to stop");
  }

  private static List<Integer> stopped(InJvmCluster brokers) {
    return brokers.runningIds().stream()
        .filter(
            id -> brokers.component(id).status().partitions().getFirst().role().equals("INACTIVE"))
        .toList();
  }

  /// A broker that has the entry. One of the three may not have received it.
  private static int holderOf(ClusterSpec spec, String id) {
    return listLog(spec.directoryOf(0)).contains(id) ? 0 : 1;
  }

  private static String listLog(Path workingDirectory, String... options) {
    var line =
        new ArrayList<>(
            List.of("cluster", "list-log", "--data=" + workingDirectory.resolve("data")));
    line.addAll(List.of(options));
    String text = BackedUpCluster.skep(Map.of(), line).ok();
    assertFalse(text.contains(CARD), text);
    return text;
  }

  private static JsonNode listReminder(Path workingDirectory) throws IOException {
    String json = listLog(workingDirectory, "--json");
    return new ObjectMapper()
        .readTree(json)
        .get("items")
        .valueStream()
        .filter(item -> item.get("subject").asText().contains("bpmnProcessId=reminder"))
        .findFirst()
        .orElseThrow(() -> new AssertionError(json));
  }
}
