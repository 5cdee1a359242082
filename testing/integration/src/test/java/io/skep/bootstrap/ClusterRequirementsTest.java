package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("replication")
class ClusterRequirementsTest {
  private static final String MASKS = "skep.personalData.variables";
  private static final String ALLOW = "skep.cluster.guards.allowMissing";
  private static final String TOPOLOGY = "/cluster/v2/topology";
  private static final Await AWAIT = Await.within(Duration.ofMinutes(2)).every(50);

  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir Path directory;

  @Test
  void shouldRefuseNodesWithFewerMasksUnlessTheyDeclareIt() throws Exception {
    // given
    var spec = ClusterSpec.in(directory).brokers(2).partitions(1).with(MASKS + "=email,iban");
    try (http;
        var cluster = new InJvmCluster(spec).start()) {
      // when
      Ports bare = cluster.startGateway("bare", Map.of("skep.connectors.enabled", "true"));

      // then
      assertEquals(503, get(bare.rest(), TOPOLOGY).statusCode());
      assertEquals(503, awaitPage(bare.rest(), TOPOLOGY, ALLOW + "=masks").statusCode());
      assertEquals(
          503, awaitPage(bare.monitoring(), "/health", MASKS + ": email,iban").statusCode());
      assertEquals(503, get(bare.monitoring(), "/ready").statusCode());
      assertTrue(get(bare.monitoring(), "/ready").body().contains("skep.personalData.variables"));
      assertFalse(get(bare.rest(), "/v2/topology").body().contains("nodeId"));
      HttpResponse<String> webhook = get(bare.rest(), "/inbound/orders");
      assertEquals(503, webhook.statusCode());
      assertTrue(webhook.body().contains("security settings"), webhook::body);
      assertFalse(webhook.body().contains(MASKS));
      awaitPage(cluster.monitoringPort(0), "/health", "gateway 'bare'");
      AWAIT.until(
          "a healthy broker", () -> get(cluster.monitoringPort(0), "/health").statusCode() == 200);

      // when: partition 1 has no leader without this broker
      int monitoring = cluster.monitoringPort(1);
      int rest = cluster.restPort(1);
      cluster.stop(1);
      var start =
          CompletableFuture.runAsync(
              () -> cluster.startMember(1, Map.of(MASKS, "email")), Thread::startVirtualThread);
      Ports declared = cluster.startGateway("declared", Map.of(ALLOW, "masks"));

      // then
      awaitPage(declared.rest(), "/v2/topology", "nodeId");
      assertEquals(200, get(declared.rest(), TOPOLOGY).statusCode());
      awaitPage(cluster.monitoringPort(0), "/health", "Expected broker 1 to have");
      assertEquals(503, awaitPage(monitoring, "/health", MASKS + ": iban").statusCode());
      assertFalse(start.isDone());
      assertThrows(IOException.class, () -> get(rest, TOPOLOGY));

      // when
      cluster.stop(1);
      cluster.startMember(1, Map.of(MASKS, "email", ALLOW, "masks"));

      // then
      AWAIT.until("a ready broker", () -> get(monitoring, "/ready").statusCode() == 200);
      assertEquals(503, get(bare.rest(), TOPOLOGY).statusCode());
    }
  }

  private HttpResponse<String> awaitPage(int port, String path, String text) {
    return AWAIT.value(
        () -> getIfListening(port, path),
        page -> page != null && page.body().contains(text),
        page -> "Expected '%s' in %s".formatted(text, page == null ? path : page.body()));
  }

  private HttpResponse<String> getIfListening(int port, String path) throws InterruptedException {
    try {
      return get(port, path);
    } catch (IOException _) {
      return null;
    }
  }

  private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString());
  }
}
