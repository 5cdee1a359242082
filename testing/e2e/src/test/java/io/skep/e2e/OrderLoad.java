package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.e2e.RestApi.Outage;
import io.skep.harness.SkepProcess;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Orders over REST, one after the other, each taken to another point of its life and then left
/// alone. Remembers what was acknowledged.
final class OrderLoad implements AutoCloseable {
  /// Between two orders, so that the history stays small enough to be read in a moment.
  private static final long PAUSE_MS = 150;

  private static final String RISK =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="risks" name="Risks" namespace="test">
        <decision id="risk" name="Risk"><variable name="risk"/>
          <literalExpression><text>amount * 2</text></literalExpression>
        </decision>
      </definitions>
      """;

  private enum Fate {
    UNPAID,
    INCIDENT,
    UNAPPROVED,
    COMPLETED,
    CANCELED_BY_BATCH,
    DELETED
  }

  /// @param states that the instance may have: two while it is unknown whether a command has run
  private record Order(String id, long sentAtMs, long acknowledgedAtMs, Set<String> states) {
    Order in(String... others) {
      return new Order(id, sentAtMs, acknowledgedAtMs, Set.of(others));
    }
  }

  private final ThreeBrokers cluster;
  private final RestApi api;
  private final Map<String, Order> orders = new ConcurrentHashMap<>();
  private final Set<String> deleted = ConcurrentHashMap.newKeySet();
  private final AtomicInteger finished = new AtomicInteger();
  private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
  private volatile boolean isWanted;
  private int count;

  /// Deploys what it needs.
  OrderLoad(ThreeBrokers cluster) {
    this.cluster = cluster;
    this.api = cluster.rest();
    deploy("risk.dmn", RISK);
    deploy("check.bpmn", Bpmn.convertToString(check()));
    deploy("order.bpmn", Bpmn.convertToString(order()));
  }

  private void deploy(String name, String content) {
    patiently(() -> api.upload("/v2/deployments", "resources", name, content.getBytes(UTF_8)));
  }

  private static BpmnModelInstance check() {
    return Bpmn.createExecutableProcess("check")
        .startEvent()
        .businessRuleTask(
            "rate", task -> task.zeebeCalledDecisionId("risk").zeebeResultVariable("risk"))
        .endEvent()
        .done();
  }

  private static BpmnModelInstance order() {
    return Bpmn.createExecutableProcess("order")
        .startEvent()
        .intermediateCatchEvent(
            "paid",
            event -> event.message(m -> m.name("payment").zeebeCorrelationKeyExpression("order")))
        .callActivity("checked", call -> call.zeebeProcessId("check"))
        .serviceTask("pack", task -> task.zeebeJobTypeExpression("order"))
        .userTask("approve", task -> task.zeebeUserTask().zeebeAssignee("ada"))
        .endEvent()
        .done();
  }

  OrderLoad start() {
    isWanted = true;
    running = CompletableFuture.runAsync(this::run, Thread::startVirtualThread);
    return this;
  }

  /// Waits until orders of each fate have been acknowledged in all their steps.
  OrderLoad awaitOrders() {
    int enough = finished.get() + Fate.values().length + 1;
    cluster.await("more orders", () -> finished.get() >= enough || running.isDone());
    if (running.isDone()) running.join();
    return this;
  }

  /// Returns when nothing changes any more.
  void stop() {
    isWanted = false;
    running.join();
    // What was left in doubt has either run before this command, or never will.
    cluster.pad(0);
    cluster.await(
        "batch operations to end",
        () ->
            SearchAnswers.search(api, "batch-operations", "{}").stream()
                .noneMatch(batch -> batch.get("endDate").isNull()));
  }

  private void run() {
    // Not polling: it generates load until it is stopped.
    while (isWanted) {
      try {
        place(Fate.values()[finished.get() % Fate.values().length]);
        finished.incrementAndGet();
      } catch (Outage _) {
        // This order stays where it is, and the next one takes its fate.
      }
      SkepProcess.pause(PAUSE_MS);
    }
  }

  private void place(Fate fate) {
    String id = "order-" + ++count;
    String key = create(id);
    if (fate == Fate.UNPAID) return;
    api.post(
        "/v2/messages/publication",
        "{\"name\":\"payment\",\"correlationKey\":\"%s\",\"timeToLive\":3600000,\"variables\":{\"amount\":%d}}"
            .formatted(id, count));
    String job = activate(id);
    if (fate == Fate.INCIDENT) {
      api.post(
          job + "/failure", "{\"retries\":0,\"errorMessage\":\"no box for %s\"}".formatted(id));
      return;
    }
    api.post(job + "/completion", "{\"variables\":{\"packed\":true}}");
    switch (fate) {
      case COMPLETED -> approve(key);
      case CANCELED_BY_BATCH -> cancelByBatch(key);
      case DELETED -> {
        cancel(key);
        delete(key);
      }
      case UNPAID, INCIDENT, UNAPPROVED -> {}
    }
  }

  /// Creates an order, and returns the key of its instance.
  String create(String id) {
    long sentAtMs = System.currentTimeMillis();
    String key =
        api.post(
                "/v2/process-instances",
                """
                {"processDefinitionId":"order","businessId":"%1$s","tags":["vip"],"variables":{"order":"%1$s","amount":0}}\
                """
                    .formatted(id))
            .get("processInstanceKey")
            .asText();
    orders.put(key, new Order(id, sentAtMs, System.currentTimeMillis(), Set.of("ACTIVE")));
    return key;
  }

  /// Activates the order's job, and returns its path.
  private String activate(String id) {
    String request =
        "{\"type\":\"%s\",\"worker\":\"packer\",\"timeout\":3600000,\"maxJobsToActivate\":1,\"requestTimeout\":3000}"
            .formatted(id);
    JsonNode jobs = api.post("/v2/jobs/activation", request).get("jobs");
    if (jobs.isEmpty()) throw new Outage("No job came for " + id);
    return "/v2/jobs/" + jobs.get(0).get("jobKey").asText();
  }

  private static String filterFor(String key) {
    return "{\"filter\":{\"processInstanceKey\":\"%s\"}}".formatted(key);
  }

  private void approve(String key) {
    JsonNode tasks = api.post("/v2/user-tasks/search", filterFor(key)).get("items");
    assertEquals(1, tasks.size(), "user tasks behind the acknowledged job of " + key);
    String path =
        "/v2/user-tasks/%s/completion".formatted(tasks.get(0).get("userTaskKey").asText());
    end(key, "COMPLETED", () -> api.post(path, "{}"));
  }

  private void cancelByBatch(String key) {
    end(key, "TERMINATED", () -> api.post("/v2/process-instances/cancellation", filterFor(key)));
  }

  private void cancel(String key) {
    end(
        key,
        "TERMINATED",
        () -> api.post("/v2/process-instances/%s/cancellation".formatted(key), "{}"));
  }

  private void end(String key, String state, Runnable command) {
    Order order = orders.get(key);
    orders.put(key, order.in("ACTIVE", state));
    command.run();
    orders.put(key, order.in(state));
  }

  private void delete(String key) {
    orders.remove(key);
    api.post("/v2/process-instances/%s/deletion".formatted(key), "{}");
    deleted.add(key);
  }

  /// Deletes an order that has completed. No fault may be under way.
  ///
  /// @return its key, and that of the instance that it has called
  Set<String> deleteOneOf(SearchAnswers answers) {
    JsonNode called =
        answers.items("process-instances").stream()
            .filter(each -> hasCompleted(each.get("parentProcessInstanceKey").asText()))
            .findFirst()
            .orElseThrow();
    String key = called.get("parentProcessInstanceKey").asText();
    orders.remove(key);
    // After an outage it may be gone already.
    var response =
        patiently(() -> api.send("POST", "/v2/process-instances/%s/deletion".formatted(key), "{}"));
    assertTrue(response.status() == 204 || response.status() == 404, response::toString);
    deleted.add(key);
    return Set.of(key, called.get("processInstanceKey").asText());
  }

  private boolean hasCompleted(String key) {
    Order order = orders.get(key);
    return order != null && order.states().equals(Set.of("COMPLETED"));
  }

  /// Cancels the orders that run on a partition, while the load is stopped.
  void cancelAllOn(int partitionId) {
    for (JsonNode instance :
        SearchAnswers.search(api, "process-instances", "{\"state\":\"ACTIVE\"}")) {
      String key = instance.get("processInstanceKey").asText();
      if (Models.partitionOf(Long.parseLong(key)) != partitionId) continue;
      patiently(
          () -> api.send("POST", "/v2/process-instances/%s/cancellation".formatted(key), "{}"));
      orders.computeIfPresent(key, (_, order) -> order.in("TERMINATED"));
    }
  }

  /// The keys of the orders that were acknowledged, and not deleted.
  Set<String> keys() {
    return Set.copyOf(orders.keySet());
  }

  /// Forgets all other orders: a restore has gone back to before them.
  void keepOnly(Set<String> keys, Set<String> deletedKeys) {
    orders.keySet().retainAll(keys);
    deleted.retainAll(deletedKeys);
  }

  Set<String> deletedKeys() {
    return Set.copyOf(deleted);
  }

  /// Fails unless the answers have each order as it was acknowledged, and none that was deleted.
  void assertFoundIn(SearchAnswers answers) {
    var found = new HashMap<String, JsonNode>();
    for (JsonNode instance : answers.items("process-instances"))
      found.put(instance.get("processInstanceKey").asText(), instance);
    orders.forEach(
        (key, order) -> {
          JsonNode instance = found.get(key);
          assertNotNull(instance, "%s with key %s".formatted(order, key));
          String both = order + " as " + instance;
          assertEquals(order.id(), instance.get("businessId").asText(), both);
          assertEquals("[\"vip\"]", instance.get("tags").toString(), both);
          assertTrue(order.states().contains(instance.get("state").asText()), both);
          long startMs = Instant.parse(instance.get("startDate").asText()).toEpochMilli();
          assertTrue(startMs >= order.sentAtMs() && startMs <= order.acknowledgedAtMs(), both);
        });
    answers.assertNothingOf(deleted);
  }

  @Override
  public void close() {
    isWanted = false;
  }
}
