package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.bootstrap.command.RestoreArguments;
import io.skep.bootstrap.command.RestoreCommand;
import io.skep.cli.Shell;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clusters with zones, from their configuration to a restore. Brokers are given by their slots in
/// the [InJvmCluster].
@Tag("slow")
@Tag("replication")
class ZonesTest {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(2)).every(100);
  private static final String CLUSTER = "zeebe.broker.cluster.";
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test">
        <process id="wait" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <userTask id="task"/>
        </process>
      </definitions>
      """;

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> instances = new ArrayList<>();
  private InJvmCluster cluster;

  @TempDir Path directory;

  @AfterEach
  void stop() {
    cluster.close();
    http.close();
  }

  @Test
  void shouldFoundChangeAndRestoreAClusterWithZones() throws Exception {
    // given
    createCluster();
    List<String> zones = List.of("a", "b", "c");
    startAll(3, slot -> zoned(zones.get(slot), zones));
    awaitTopology(0, "a_0 follower", "b_0 follower", "c_0 leader");
    deployAndStart();

    // when: the leading zone is lost
    cluster.stop(2);

    // then
    awaitTopology(0, "a_0 follower", "b_0 leader");
    startInstance();
    AWAIT.until("the zone to be down", () -> skep("cluster show").matches("(?s).*\nc +0 of 1 .*"));

    // when: another zone takes its place
    change("DELETE /zones/c", "");
    List<String> replaced = List.of("d", "a", "b");
    cluster.startMember(3, zoned("d", replaced));
    change("POST /zones/d", "{'numberOfReplicas': 1, 'priority': 0, 'numberOfBrokers': 1}");
    change("PUT /partitioning", "{'zonePriorities': ['d', 'a', 'b']}");

    // then
    awaitTopology(3, "a_0 follower", "b_0 follower", "d_0 leader");
    assertInstancesAt(3);

    // when
    int backupId = backUp();
    for (int slot : List.of(0, 1, 3)) cluster.stop(slot);
    restore(backupId, 3, slot -> zoned(zones.get(slot), zones));

    // then
    awaitTopology(0, "a_0 follower", "b_0 follower", "c_0 leader");
    assertInstancesAt(2);
  }

  @Test
  void shouldAdoptZonesWhileItRuns() throws Exception {
    // given
    createCluster();
    var plain = Map.of(CLUSTER + "clusterSize", "3", CLUSTER + "replicationFactor", "2");
    startAll(3, _ -> plain);
    deployAndStart();

    // when: zones a and b keep their brokers, and a new broker replaces that of zone c
    change(
        "PUT /partitioning",
        """
        {'config': {'scheme': 'ZONE_AWARE', 'zones': [
          {'name': 'a', 'numberOfReplicas': 1, 'priority': 1},
          {'name': 'b', 'numberOfReplicas': 1, 'priority': 2},
          {'name': 'c', 'numberOfReplicas': 1, 'priority': 0}]}}
        """);
    change("PUT /zones", "{'zone': 'a'}");
    change("PUT /zones", "{'zone': 'b'}");
    List<String> zones = List.of("a", "b", "c");
    cluster.startMember(3, zoned("c", zones));
    AWAIT.until("the new broker", () -> skep("cluster status").contains("c_0"));
    change("PUT /zones", "{'zone': 'c'}");
    cluster.stop(2);

    // then
    awaitTopology(3, "a_0 follower", "b_0 leader", "c_0 follower");
    assertInstancesAt(3);
    assertTrue(skep("cluster progress").matches("(?s).*\na_0 +1\nb_0 +1\nc_0 +1\n.*"));

    // then: an adopted broker keeps its configuration
    cluster.stop(0);
    var refusal =
        assertThrows(RuntimeException.class, () -> cluster.startMember(0, zoned("a", zones)));
    assertTrue(refusal.getMessage().contains("nodeId 0 and without a zone"), refusal::toString);
    cluster.stop(0);
    cluster.startMember(0, plain);
    awaitTopology(0, "a_0 follower", "b_0 leader", "c_0 follower");
  }

  @Test
  void shouldKeepAdoptedZonesInARestore() throws Exception {
    // given
    createCluster();
    var plain = Map.of(CLUSTER + "clusterSize", "1", CLUSTER + "replicationFactor", "1");
    startAll(1, _ -> plain);
    deployAndStart();
    change(
        "PUT /partitioning",
        "{'config': {'scheme': 'ZONE_AWARE', 'zones': [{'name': 'a', 'numberOfReplicas': 1, 'priority': 1}]}}");
    change("PUT /zones", "{'zone': 'a'}");
    int backupId = backUp();
    cluster.stop(0);

    // when
    restore(backupId, 1, _ -> plain);

    // then
    awaitTopology(0, "a_0 leader");
    assertInstancesAt(0);
  }

  @Test
  void shouldFoundAZoneWithASingleBroker() {
    createCluster();

    startAll(1, _ -> zoned("a", List.of("a")));

    awaitTopology(0, "a_0 leader");
  }

  private void createCluster() {
    cluster =
        new InJvmCluster(
            ClusterSpec.in(directory)
                .brokers(4)
                .partitions(1)
                .with(
                    "zeebe.broker.data.backup.store=FILESYSTEM",
                    "zeebe.broker.data.backup.filesystem.basePath="
                        + directory.resolve("backups")));
  }

  /// The settings of a zone's only broker. Later zones have higher priorities.
  private static Map<String, String> zoned(String zone, List<String> zones) {
    var settings = new HashMap<String, String>();
    settings.put("camunda.cluster.zone", zone);
    settings.put("camunda.cluster.partitioning.scheme", "ZONE_AWARE");
    settings.put(CLUSTER + "nodeId", "0");
    settings.put(CLUSTER + "clusterSize", String.valueOf(zones.size()));
    settings.put(CLUSTER + "replicationFactor", String.valueOf(zones.size()));
    for (int i = 0; i < zones.size(); i++) {
      String entry = "camunda.cluster.partitioning.zone-aware.zones[%d].".formatted(i);
      settings.put(entry + "name", zones.get(i));
      settings.put(entry + "number-of-brokers", "1");
      settings.put(entry + "number-of-replicas", "1");
      settings.put(entry + "priority", String.valueOf(i + 1));
    }
    return settings;
  }

  /// In parallel, because the brokers wait for each other.
  private void startAll(int count, IntFunction<Map<String, String>> settings) {
    IntStream.range(0, count)
        .mapToObj(
            slot ->
                CompletableFuture.runAsync(
                    () -> cluster.startMember(slot, settings.apply(slot)),
                    Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private int backUp() {
    // An ID that has failed, as during an election, cannot be used again.
    var ids = IntStream.iterate(1, id -> id + 1).iterator();
    return AWAIT.value(ids::next, id -> run("backup create " + id).code() == 0, _ -> "no backup");
  }

  private void restore(int backupId, int count, IntFunction<Map<String, String>> settings) {
    IntFunction<Map<String, String>> inNewDirectory =
        slot -> {
          var all = new HashMap<>(settings.apply(slot));
          all.put("zeebe.broker.data.directory", directory.resolve("restored-" + slot).toString());
          return all;
        };
    var out = new PrintStream(OutputStream.nullOutputStream());
    for (int slot = 0; slot < count; slot++)
      RestoreCommand.run(
          RestoreArguments.ofRestore(List.of("--backup=" + backupId), Map.of()),
          List.of(),
          cluster.configurationOf(slot, inNewDirectory.apply(slot)),
          out);
    startAll(count, inNewDirectory);
  }

  private Shell.Result run(String command) {
    var shell = new Shell();
    shell.variables.put("SKEP_ADDRESS", "http://127.0.0.1:" + cluster.restPort(0));
    shell.variables.put("SKEP_MONITORING_ADDRESS", "http://127.0.0.1:" + cluster.monitoringPort(0));
    return shell.run(command);
  }

  /// Repeats a command until it succeeds, because a busy machine may cause elections.
  private String skep(String command) {
    return AWAIT.value(() -> run(command), result -> result.code() == 0, Shell.Result::err).out();
  }

  private void deployAndStart() throws IOException {
    skep("deploy " + Files.writeString(directory.resolve("wait.bpmn"), MODEL));
    startInstance();
  }

  private void startInstance() {
    JsonNode created =
        send(cluster.restPort(0), "POST /v2/process-instances", "{'processDefinitionId': 'wait'}");
    instances.add(created.get("processInstanceKey").asText());
  }

  private void assertInstancesAt(int slot) {
    for (String key : instances)
      assertEquals(
          "ACTIVE",
          send(cluster.restPort(slot), "GET /v2/process-instances/" + key, "")
              .get("state")
              .asText());
  }

  private void change(String call, String body) {
    int port = cluster.monitoringPort(0);
    long id = send(port, call.replace(" ", " /actuator/cluster"), body).get("changeId").asLong();
    AWAIT.value(
        () -> send(port, "GET /actuator/cluster/changes/" + id, ""),
        change -> change.get("status").asText().equals("COMPLETED"),
        JsonNode::toString);
  }

  /// Waits until a broker sees these brokers with these roles.
  private void awaitTopology(int slot, String... expected) {
    AWAIT.value(
        () ->
            send(cluster.restPort(slot), "GET /v2/topology", "")
                .get("brokers")
                .valueStream()
                .map(
                    each ->
                        each.get("brokerId").asText()
                            + " "
                            + each.at("/partitions/0/role").asText())
                .toList(),
        List.of(expected)::equals,
        List::toString);
  }

  /// Sends a request until the cluster is available, and expects it to succeed.
  private JsonNode send(int port, String call, String body) {
    String[] parts = call.split(" ", 2);
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
            .header("Content-Type", "application/json")
            .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    HttpResponse<String> response =
        AWAIT.value(
            () -> http.send(request, HttpResponse.BodyHandlers.ofString()),
            each -> each.statusCode() < 503 && each.statusCode() != 409,
            HttpResponse::body);
    assertTrue(response.statusCode() < 300, call + ": " + response.body());
    try {
      return new ObjectMapper().readTree(response.body());
    } catch (IOException e) {
      throw new AssertionError(response.body(), e);
    }
  }
}
