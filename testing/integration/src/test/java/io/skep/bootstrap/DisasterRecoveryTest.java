package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.skep.adapter.access.UserLine;
import io.skep.adapter.raft.log.LogEnd;
import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.disk.Directories;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.protocol.PartitionQuery;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.protocol.QueryResult.SurvivorFound;
import io.skep.domain.protocol.RecoveryCall.SurveySurvivor;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the runbooks of the manual, with its commands.
@Tag("slow")
@Tag("backup")
class DisasterRecoveryTest {
  private static final String REGION = "A lost region of two";
  private static final String MAJORITY = "A lost majority";
  private static final String WAY_BACK = "Back to full size";
  private static final Await AWAIT = Await.within(Duration.ofMinutes(2)).every(100);
  private static final JsonMapper JSON = new JsonMapper();

  private static final String MODEL =
"""
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
  <message id="m" name="paid"><extensionElements><zeebe:subscription correlationKey="=id"/></extensionElements></message>
  <process id="PROCESS" isExecutable="true">
    <startEvent id="start"/>
    <sequenceFlow id="flow" sourceRef="start" targetRef="wait"/>
    <receiveTask id="wait" messageRef="m"/>
  </process>
</definitions>
""";

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private final StubServer unused = new StubServer();
  private final Shell shell = new Shell(unused);
  private ClusterSpec spec;
  private InJvmCluster cluster;
  private int started;

  @TempDir Path directory;

  @AfterEach
  void stop() {
    if (cluster != null) cluster.close();
  }

  @Test
  void shouldHaveATestForEachRunbookWithCommands() throws IOException {
    assertEquals(List.of(REGION, MAJORITY, WAY_BACK), Runbook.headings());
  }

  @Test
  void shouldSurviveALostRegionAndGoBackToFourReplicas() throws Exception {
    // given
    Path users =
        Files.writeString(
            directory.resolve("users"),
            UserLine.of("ada", "administer", "", "secret".toCharArray()) + "\n");
    shell.variables.put("CAMUNDA_BASIC_AUTH_USERNAME", "ada");
    shell.variables.put("CAMUNDA_BASIC_AUTH_PASSWORD", "secret");
    start(
        4,
        "skep.access.users=" + users,
        "zeebe.broker.data.backup.store=FILESYSTEM",
        "zeebe.broker.data.backup.continuous=true",
        "zeebe.broker.data.backup.filesystem.basePath=" + directory.resolve("backups"),
        "skep.broker.recordLog.file=records.jsonl");
    deploy("order");
    startInstances("order", 6);
    awaitShippedRanges(1);
    assertTrue(fails("cluster recover --remove 1,3").contains("broker 1 to be down"));
    lose(1, 3);
    assertTrue(fails("cluster recover --remove 1,3,7").contains("but got broker 7"));
    assertTrue(fails("cluster recover --remove 1").contains("broker 3 is unreachable"));

    // when
    var region = new Runbook(REGION);
    assertEquals(3, count(run(region), "all are kept"));
    assertEquals(4, json("cluster progress").get("brokers").size(), "a dry run changes nothing");
    assertTrue(run(region).contains("The cluster has recovered"));
    List<String> backup = region.next();
    // A change of leader fails a backup.
    AWAIT.untilAsserted(() -> backup.forEach(this::ok));
    region.assertAllWereRun();

    // then
    assertTrue(ok("cluster recover --remove 1,3").contains("nothing to remove"));
    startInstances("order", 3);
    completeInstances();
    awaitShippedRanges(2);
    AWAIT.until(
        "the audit entry", () -> ok("access audit --actor ada --json").contains("force=true"));
    AWAIT.until("the exported records", () -> exportedCompletions(0, 2) == started);

    // when: the lost region returns
    Map<Path, Long> logs = logsOf(1);
    startTogether(1, 3);

    // then
    for (int nodeId : List.of(1, 3)) {
      AWAIT.until(
          "a broker that says why", () -> health(nodeId).body().contains("a forced recovery at"));
      assertEquals(503, health(nodeId).statusCode());
    }
    assertEquals(2, topology(0).brokers().size());
    lose(1, 3);
    assertEquals(logs, logsOf(1));
    var refusal = assertThrows(RuntimeException.class, () -> cluster.startMember(1, Map.of()));
    assertTrue(
        refusal.getMessage().contains("a forced recovery has removed this broker"),
        refusal::toString);

    // when
    for (int nodeId : List.of(1, 3))
      Files.move(spec.directoryOf(nodeId), directory.resolve("removed-" + nodeId));
    startTogether(1, 3);
    var wayBack = new Runbook(WAY_BACK);
    run(wayBack);
    wayBack.assertAllWereRun();

    // then
    for (int nodeId = 0; nodeId < 4; nodeId++) {
      int broker = nodeId;
      AWAIT.until("a healthy broker", () -> health(broker).statusCode() == 200);
      assertEquals(3, cluster.component(nodeId).status().partitions().size());
    }
    lose(0);
    use(1);
    startInstances("order", 3);
    completeInstances();
  }

  @Test
  void shouldContinueFromTheLongestLogsAfterRestartsAndALostMajority() throws Exception {
    // given: of five brokers, only 0 survives with the last instances
    start(5);
    deploy("order");
    startInstances("order", 3);
    lose(1, 2);
    startInstances("order", 3);
    lose(3, 4);

    // when: the coordinator stops right after it has stored the order
    assertInstanceOf(
        SurvivorFound.class,
        order(new RecoveryOrder(System.currentTimeMillis(), List.of(0, 1, 2), List.of())));
    cluster.stop(0);
    startTogether(0);
    AWAIT.until(
        "a broker that says why", () -> health(0).body().contains("stopped for a forced recovery"));
    startTogether(1, 2);

    // then
    AWAIT.until(
        "the end of the recovery",
        () -> json("cluster progress --no-wait").path("lastChange").isObject());
    completeInstances();

    // given: the survivor's partition 1 lacks a deployment that the others have
    lose(0);
    Path earlier = directory.resolve("earlier");
    copyFirstPartition(spec.directoryOf(0), earlier);
    cluster.start(0);
    deploy("late");
    AWAIT.until("broker 0 to have everything", this::hasCaughtUp);
    lose(1, 2);
    cluster.stop(0);
    copyFirstPartition(earlier, spec.directoryOf(0));
    startTogether(0);

    // when
    var majority = new Runbook(MAJORITY);
    AWAIT.until(
        "a broker that has listened",
        () -> shell.run("cluster recover --remove 1,2 --dry-run").code() == 0);
    assertEquals(3, count(run(majority), "later ones are lost"));
    run(majority);
    majority.assertAllWereRun();

    // then
    assertTrue(ok("process list").contains("late"));
    startInstances("late", 3);
    completeInstances();
  }

  @Test
  void shouldNotRemoveBrokersThatReturnWhileARecoveryIsInterrupted() throws Exception {
    // given
    start(3);
    deploy("order");
    lose(1, 2);
    assertInstanceOf(
        SurvivorFound.class,
        order(new RecoveryOrder(System.currentTimeMillis(), List.of(0), List.of())));
    cluster.stop(0);
    startTogether(1, 2);
    use(1);
    startInstances("order", 3);

    // when
    startTogether(0);

    // then
    AWAIT.until("a broker that says why", () -> health(0).body().contains("broker 1 to be down"));

    // when: the operator keeps all brokers
    var keepAll =
        HttpRequest.newBuilder(
                URI.create(
                    "http://127.0.0.1:%d/actuator/cluster/brokers?force=true"
                        .formatted(cluster.monitoringPort(0))))
            .POST(HttpRequest.BodyPublishers.ofString("[0, 1, 2]"))
            .build();
    var response = http.send(keepAll, HttpResponse.BodyHandlers.ofString());

    // then
    assertEquals(202, response.statusCode(), response::body);
    AWAIT.until("a healthy broker", () -> health(0).statusCode() == 200);
    use(0);
    completeInstances();
  }

  private void start(int brokers, String... settings) {
    spec = ClusterSpec.in(directory).brokers(brokers).with(settings);
    cluster = new InJvmCluster(spec).start();
    use(0);
  }

  private void use(int nodeId) {
    shell.variables.put("SKEP_ADDRESS", "http://127.0.0.1:" + cluster.restPort(nodeId));
    shell.variables.put(
        "SKEP_MONITORING_ADDRESS", "http://127.0.0.1:" + cluster.monitoringPort(nodeId));
  }

  /// The brokers need not become ready.
  private void startTogether(int... nodeIds) {
    IntStream.of(nodeIds)
        .mapToObj(
            id ->
                CompletableFuture.runAsync(
                    () -> cluster.startMember(id, Map.of()), Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void lose(int... nodeIds) {
    for (int nodeId : nodeIds) cluster.stop(nodeId);
    for (int other : cluster.runningIds())
      AWAIT.until(
          "the loss to be noticed",
          () -> IntStream.of(nodeIds).allMatch(id -> topology(other).broker(id) == null));
  }

  private Topology topology(int nodeId) {
    return cluster.component(nodeId).membership().topology();
  }

  private PartitionResponse order(RecoveryOrder order) {
    var reply = new CompletableFuture<Reply>();
    Broker coordinator = topology(0).broker(0);
    cluster
        .component(0)
        .commandApiClient()
        .send(coordinator, 1, new SurveySurvivor(order), 120_000, reply::complete);
    return assertInstanceOf(Reply.Answered.class, reply.join()).response();
  }

  private boolean hasCaughtUp() {
    return IntStream.range(0, 3)
        .allMatch(
            partition ->
                IntStream.range(0, 3)
                        .mapToLong(
                            nodeId ->
                                cluster
                                    .component(nodeId)
                                    .status()
                                    .partitions()
                                    .get(partition)
                                    .processedPosition())
                        .distinct()
                        .count()
                    == 1);
  }

  private void awaitShippedRanges(int count) {
    AWAIT.until(
        "a range of shipped logs",
        () -> count(shell.run("backup list --ranges").out(), "RESTORABLE") >= count);
  }

  /// Runs the next block of a runbook.
  private String run(Runbook runbook) {
    return runbook.next().stream().map(this::ok).collect(Collectors.joining());
  }

  private String ok(String line) {
    Shell.Result result = shell.run(line);
    assertEquals(0, result.code(), () -> line + ": " + result);
    return result.out();
  }

  private String fails(String line) {
    Shell.Result result = shell.run(line);
    assertEquals(1, result.code(), () -> line + ": " + result);
    return result.err();
  }

  private JsonNode json(String line) throws IOException {
    return JSON.readTree(ok(line + " --json"));
  }

  private static long count(String output, String text) {
    return output.lines().filter(line -> line.contains(text)).count();
  }

  /// Returns when all partitions have it.
  private void deploy(String processId) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve(processId + ".bpmn"), MODEL.replace("PROCESS", processId));
    long key = json("deploy '%s'".formatted(file)).findValue("processDefinitionKey").asLong();
    for (int partitionId = 2; partitionId <= 3; partitionId++) {
      var read = new PartitionQuery.ReadDefinition(partitionId, key);
      AWAIT.until(
          "the deployment",
          () ->
              cluster.component(0).gateway().ask(read, 5_000).toCompletableFuture().join()
                  instanceof Reply.Answered(QueryResult.DefinitionRead _));
    }
  }

  private void startInstances(String processId, int count) {
    for (int i = 0; i < count; i++)
      ok("start %s --set-text id=k%d".formatted(processId, started++));
  }

  /// All instances that were ever started must end.
  private void completeInstances() {
    for (int i = 0; i < started; i++) ok("message publish paid --key k%d --ttl 3600".formatted(i));
    AWAIT.value(
        () -> shell.run("instance list --state completed").out(),
        output -> count(output, "COMPLETED") == started,
        output -> "Expected %d instances in %s".formatted(started, output));
  }

  /// How many instances the brokers have exported as completed.
  private long exportedCompletions(int... nodeIds) throws IOException {
    var keys = new HashSet<Long>();
    for (int nodeId : nodeIds) {
      Path file = spec.directoryOf(nodeId).resolve("records.jsonl");
      for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of())
        if (line.endsWith("}")
            && line.contains("\"ELEMENT_COMPLETED\"")
            && line.contains("\"bpmnElementType\":\"PROCESS\""))
          keys.add(JSON.readTree(line).get("key").asLong());
    }
    return keys.size();
  }

  private HttpResponse<String> health(int nodeId) throws Exception {
    var request =
        HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:%d/health".formatted(cluster.monitoringPort(nodeId))));
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /// The last index of each partition's log on a stopped broker.
  private Map<Path, Long> logsOf(int nodeId) throws IOException {
    var ends = new HashMap<Path, Long>();
    try (Stream<Path> partitions =
        Files.list(spec.directoryOf(nodeId).resolve("data/raft/partitions"))) {
      for (Path each : partitions.toList())
        ends.put(each, LogEnd.read(each, UUID.fromString(each.getFileName().toString())).index());
    }
    assertEquals(3, ends.size());
    return ends;
  }

  /// Replaces the log and the history of partition 1.
  private void copyFirstPartition(Path from, Path to) throws IOException {
    var marker = new Properties();
    marker.load(
        new StringReader(
            Files.readString(spec.directoryOf(0).resolve("data/raft/broker.properties"))));
    for (String name :
        List.of(
            "raft/partitions/" + marker.getProperty("partition.1"),
            "history/partition-1.db",
            "history/partition-1.db-wal")) {
      Path source = from.resolve("data").resolve(name);
      Path target = to.resolve("data").resolve(name);
      Directories.deleteAll(target);
      Files.createDirectories(target.getParent());
      if (!Files.exists(source)) continue;
      try (Stream<Path> files = Files.walk(source)) {
        for (Path file : files.toList()) Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
  }
}
