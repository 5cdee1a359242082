package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A faulty version gets 5 % of the instances on three brokers, and a leader is killed before the
/// guard has seen enough of them. The cluster has no authentication.
@Tag("slow")
@Tag("replication")
class RolloutGuardIT {
  private static final int CLIENTS = 4;
  private static final int MIN_INSTANCES = 10;

  /// Too few for the guard's minimum, so that the rollout is still running at the kill.
  private static final int STARTS_BEFORE_KILL = 100;

  private static final Await PATIENTLY = Await.within(ThreeBrokers.PATIENCE).every(100);

  private ProcessCluster cluster;
  private volatile RestApi gateway;

  /// The starts of one process, as its clients have seen them.
  private static final class Orders {
    final String process;
    final Semaphore allowed = new Semaphore(STARTS_BEFORE_KILL);
    final AtomicInteger sent = new AtomicInteger();
    final AtomicInteger faulty = new AtomicInteger();
    final AtomicInteger sinceLastFaulty = new AtomicInteger();
    volatile boolean isStopped;

    Orders(String process) {
      this.process = process;
    }
  }

  @Test
  void shouldRollBackAFaultyVersionAlthoughALeaderIsKilled(@TempDir Path directory)
      throws Exception {
    var spec = ClusterSpec.in(directory).brokers(3);
    try (var brokers = new ProcessCluster(spec)) {
      // given
      cluster = brokers.start();

      var first = new Orders("order");
      var second = new Orders("refund");

      // when
      int killed = rollOutAndKillLeader(first, 2);
      assertStoppedByGuard(first);
      cluster.start(killed);
      rollOutAndKillLeader(second, 1);

      // then: the new leader of partition 1 also reports the earlier rollback
      for (Orders orders : List.of(first, second)) {
        assertStoppedByGuard(orders);
        confirmAndRepair(orders);
        System.out.printf(
            "%s: %s of %s instances got the faulty version%n",
            orders.process, orders.faulty, orders.sent);
      }
    }
  }

  /// Returns the node ID of the killed broker, after the guard has rolled back.
  private int rollOutAndKillLeader(Orders orders, int partitionId) {
    int leader = leaderOf(partitionId);
    gateway = new RestApi(cluster.restPort((leader + 1) % 3));
    deploy(orders.process, "work", false);
    deploy(orders.process, "=missing", true);
    String terms =
        "{'percent':5,'guard':{'maxIncidentPercent':20,'minInstances':%d}}"
            .formatted(MIN_INSTANCES);
    call("PATCH", "rollouts/" + orders.process, terms);
    List<CompletableFuture<Void>> clients =
        Stream.generate(
                () -> CompletableFuture.runAsync(() -> load(orders), Thread::startVirtualThread))
            .limit(CLIENTS)
            .toList();
    try {
      await("a faulty instance", clients, () -> orders.faulty.get() >= 2);
      cluster.broker(leader).kill();
      assertTrue(orders.faulty.get() < MIN_INSTANCES, orders.faulty::toString);
      orders.allowed.release(Integer.MAX_VALUE / 2);
      await("the guard", clients, () -> !rollout(orders).path("guardStop").isNull());
      orders.sinceLastFaulty.set(0);
      await("only the default version", clients, () -> orders.sinceLastFaulty.get() >= 100);
    } finally {
      orders.isStopped = true;
    }
    clients.forEach(CompletableFuture::join);
    return leader;
  }

  private static void await(
      String what, List<CompletableFuture<Void>> clients, BooleanSupplier condition) {
    PATIENTLY.until(
        what,
        () -> {
          for (var client : clients) client.getNow(null);
          return condition.getAsBoolean();
        });
  }

  /// The idempotency keys make each order exactly one instance, also across the kill.
  private void load(Orders orders) {
    String body = "{\"processDefinitionId\":\"%s\"}".formatted(orders.process);
    // Not polling: it generates load until it is stopped.
    while (!orders.isStopped) {
      Pace.pause();
      if (!orders.allowed.tryAcquire()) continue;
      int number = orders.sent.incrementAndGet();
      RestApi keyed = gateway.withKey(orders.process + number);
      JsonNode instance = patiently(() -> keyed.post("/v2/process-instances", body));
      if (instance.get("processDefinitionVersion").asInt() == 1) {
        orders.sinceLastFaulty.incrementAndGet();
      } else {
        orders.faulty.incrementAndGet();
        orders.sinceLastFaulty.set(0);
      }
      if (number % 5 == 0) work();
    }
  }

  private void work() {
    String activation =
        "{'type':'work','timeout':10000,'maxJobsToActivate':20,'requestTimeout':-1}";
    for (JsonNode job : call("POST", "jobs/activation", activation).get("jobs")) {
      String path = "/v2/jobs/%s/completion".formatted(job.get("jobKey").asText());
      var response = patiently(() -> gateway.send("POST", path, "{}"));
      // An attempt whose response was lost may have completed the job.
      assertTrue(response.status() == 204 || response.status() == 404, response::toString);
    }
  }

  private void assertStoppedByGuard(Orders orders) {
    JsonNode rollout = rollout(orders);
    assertEquals("STOPPED_BY_GUARD", rollout.get("state").asText());
    int faulty = orders.faulty.get();
    assertTrue(faulty >= MIN_INSTANCES && faulty < 50, faulty + " instances");

    JsonNode stop = rollout.get("guardStop");
    assertEquals("INCIDENTS", stop.get("reason").asText());
    assertEquals("task", stop.get("elementId").asText());
    assertEquals(0, stop.at("/baseline/affected").asInt());

    String message = stop.get("message").asText();
    String filter =
        "{'filter':{'actorId':'rollout guard','entityKey':'%s'}}".formatted(orders.process);
    assertEquals(
        List.of(
            "rollback by the guard"
                + message.substring(message.indexOf(':'), message.length() - 1)),
        call("POST", "audit-logs/search", filter).findValuesAsText("entityDescription"));
    PATIENTLY.untilAsserted(() -> assertEquals(List.of("1.0"), stopMetrics(orders)));
  }

  private void confirmAndRepair(Orders orders) {
    String path = "rollouts/" + orders.process;
    String faultyKey = rollout(orders).get("processDefinitionKey").asText();
    JsonNode status = once("confirm", orders, path + "/rollback", "{}");
    PATIENTLY.untilAsserted(() -> assertEquals(List.of(), stopMetrics(orders)));

    String migration =
        "{'filter':{'processDefinitionKey':'%s'},'migrationPlan':{'targetProcessDefinitionKey':'%s','mappingInstructions':[{'sourceElementId':'task','targetElementId':'task'}]}}"
            .formatted(faultyKey, status.at("/defaultVersion/processDefinitionKey").asText());
    int faulty = orders.faulty.get();
    JsonNode dryRun = call("POST", "process-instances/migration/dry-run", migration);
    assertEquals(faulty, dryRun.get("acceptedCount").asInt(), dryRun::toString);
    awaitBatch(once("migrate", orders, "process-instances/migration", migration));
    String broken =
        "{'filter':{'processDefinitionId':'%s','hasIncident':true}}".formatted(orders.process);
    awaitBatch(once("retry", orders, "process-instances/incident-resolution", broken));

    String completed =
        "{'filter':{'processDefinitionId':'%s','state':'COMPLETED'}}".formatted(orders.process);
    PATIENTLY.untilAsserted(
        () -> {
          work();
          JsonNode found = call("POST", "process-instances/search", completed);
          assertEquals(orders.sent.get(), found.at("/page/totalItems").asInt());
        });
    JsonNode comparison = call("GET", path + "/comparison", "");
    assertEquals("WORSE", comparison.get("verdict").asText(), comparison::toString);
    for (String figure : List.of("instances", "withIncidents", "migrated", "completed"))
      assertEquals(faulty, comparison.get("candidate").get(figure).asInt(), figure);
    assertEquals(0, comparison.at("/baseline/withIncidents").asInt(), comparison::toString);
  }

  private void awaitBatch(JsonNode created) {
    String path = "batch-operations/" + created.get("batchOperationKey").asText();
    PATIENTLY.value(
        () -> call("GET", path, ""),
        batch -> batch.get("state").asText().equals("COMPLETED"),
        JsonNode::toString);
  }

  /// The value on each running broker that has the series.
  private List<String> stopMetrics(Orders orders) {
    String series =
        "skep_rollout_stopped{process=\"%s\",tenant=\"<default>\",version=\"2\"} "
            .formatted(orders.process);
    return cluster.brokers().stream()
        .filter(SkepProcess::isAlive)
        .flatMap(broker -> broker.page("/metrics").body().lines())
        .filter(line -> line.startsWith(series))
        .map(line -> line.substring(series.length()))
        .toList();
  }

  private int leaderOf(int partitionId) {
    return PATIENTLY
        .value(() -> findLeader(partitionId), Optional::isPresent, _ -> "Expected a leader")
        .orElseThrow();
  }

  private Optional<Integer> findLeader(int partitionId) {
    return IntStream.range(0, 3).boxed().filter(id -> leads(id, partitionId)).findAny();
  }

  private boolean leads(int nodeId, int partitionId) {
    var monitoring = new RestApi(cluster.monitoringPort(nodeId));
    JsonNode replicas = patiently(() -> monitoring.get("/actuator/partitions")).json();
    return replicas.at("/" + partitionId + "/role").asText().equals("LEADER");
  }

  private JsonNode rollout(Orders orders) {
    return call("GET", "rollouts/" + orders.process, "").get("rollout");
  }

  private void deploy(String process, String jobType, boolean isStaged) {
    byte[] form =
        """
      --part\r
      content-disposition: form-data; name="staged"\r
      \r
      %s\r
      --part\r
      content-disposition: form-data; name="resources"; filename="model.bpmn"\r
      \r
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <process id="%s" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="in" sourceRef="start" targetRef="task"/>
          <serviceTask id="task"><extensionElements><zeebe:taskDefinition type="%s"/></extensionElements></serviceTask>
          <sequenceFlow id="out" sourceRef="task" targetRef="end"/><endEvent id="end"/>
        </process>
      </definitions>\r
      --part--\r
      """
            .formatted(isStaged, process, jobType)
            .getBytes(UTF_8);
    String type = "multipart/form-data; boundary=part";
    patiently(() -> gateway.send("POST", "/v2/deployments", type, form)).json();
  }

  /// Repeats a call that does no harm if it runs twice.
  ///
  /// @param body with ' for "
  private JsonNode call(String method, String path, String body) {
    return patiently(() -> gateway.send(method, "/v2/" + path, body.replace('\'', '"'))).json();
  }

  private JsonNode once(String key, Orders orders, String path, String body) {
    RestApi keyed = gateway.withKey(key + " " + orders.process);
    return patiently(() -> keyed.post("/v2/" + path, body.replace('\'', '"')));
  }
}
