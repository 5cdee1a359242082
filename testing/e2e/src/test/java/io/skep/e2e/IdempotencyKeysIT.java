package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients create instances with idempotency keys through the gateway of a broker that is killed,
/// together with the partitions that it leads. They repeat through the next gateway.
@Tag("slow")
@Tag("replication")
class IdempotencyKeysIT {
  private static final int KILLS = Integer.getInteger("rounds", 2);
  private static final int CLIENTS = 16;
  private static final int INSTANCES_BETWEEN_KILLS = 100;

  @TempDir Path directory;

  private final Map<Integer, String> instanceByOrder = new ConcurrentHashMap<>();
  private final AtomicInteger orders = new AtomicInteger();
  private final AtomicInteger attempts = new AtomicInteger();
  private volatile RestApi gateway;
  private volatile boolean isStopped;

  @Test
  void shouldCreateOneInstanceForEachKeyWhileGatewaysAreKilled() {
    try (var cluster = new ProcessCluster(ClusterSpec.in(directory).brokers(3).partitions(3))) {
      // given
      cluster.start();
      try (var client = cluster.broker(0).client()) {
        Models.deploy(client, Models.oneTask("order", "pack"));
      }

      // when
      for (int kill = 0; kill < KILLS; kill++) {
        if (kill > 0) cluster.broker((kill - 1) % 3).start();
        killUnderLoad(cluster, kill % 3);
      }

      // then
      assertTrue(attempts.get() > orders.get(), "some requests were repeated");
      for (int order = 1; order <= orders.get(); order += 10)
        assertEquals(instanceByOrder.get(order), create(order));
      assertEquals(instanceByOrder, runningInstances());
    }
  }

  private void killUnderLoad(ProcessCluster cluster, int nodeId) {
    gateway = new RestApi(cluster.restPort(nodeId));
    isStopped = false;
    List<CompletableFuture<Void>> clients =
        Stream.generate(() -> CompletableFuture.runAsync(this::load, Thread::startVirtualThread))
            .limit(CLIENTS)
            .toList();
    try {
      awaitProgress(clients);
      cluster.broker(nodeId).kill();
      gateway = new RestApi(cluster.restPort((nodeId + 1) % 3));
      awaitProgress(clients);
    } finally {
      isStopped = true;
    }
    clients.forEach(CompletableFuture::join);
  }

  private void load() {
    // Not polling: it generates load until it is stopped.
    while (!isStopped) {
      if (SkepProcess.isAnyStarting()) Pace.pause();
      int order = orders.incrementAndGet();
      instanceByOrder.put(order, create(order));
    }
  }

  private String create(int order) {
    String body =
        "{\"processDefinitionId\":\"order\",\"variables\":{\"order\":%d}}".formatted(order);
    return patiently(
        () -> {
          attempts.incrementAndGet();
          return gateway
              .withKey("order-" + order)
              .post("/v2/process-instances", body)
              .path("processInstanceKey")
              .asText();
        });
  }

  private void awaitProgress(List<CompletableFuture<Void>> clients) {
    int enough = instanceByOrder.size() + INSTANCES_BETWEEN_KILLS;
    Await.within(ThreeBrokers.PATIENCE)
        .until(
            "more instances",
            () -> {
              for (var client : clients) client.getNow(null);
              return instanceByOrder.size() >= enough;
            });
  }

  /// Fails if an order has two instances.
  private Map<Integer, String> runningInstances() {
    var found = new HashMap<Integer, String>();
    for (String after = ""; ; ) {
      String request =
          "{\"filter\":{\"name\":\"order\"},\"page\":{\"limit\":1000%s}}".formatted(after);
      JsonNode page = patiently(() -> gateway.post("/v2/variables/search", request));
      if (page.path("items").isEmpty()) return found;
      for (JsonNode variable : page.path("items")) {
        int order = Integer.parseInt(variable.path("value").asText());
        String other = found.put(order, variable.path("processInstanceKey").asText());
        assertEquals(null, other, "a second instance of order " + order);
      }
      after = ",\"after\":" + page.at("/page/endCursor");
    }
  }
}
