package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.BrokerInternalApi;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker asks for a restart when Ratis has closed its server or one of its partitions.
@Tag("slow")
@Tag("replication")
class ClosedRaftTest {
  private static final List<String> PROBES =
      List.of("/health", "/ready", "/actuator/health/liveness", "/actuator/health/gateway");

  @TempDir Path directory;
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private InJvmCluster cluster;

  @Test
  void shouldFailAllProbesUntilARestart() throws Exception {
    // given
    cluster = new InJvmCluster(ClusterSpec.in(directory).brokers(3).partitions(1)).start();

    // when
    RaftServer server = serverOf(2);
    server.getDivision(server.getGroupIds().iterator().next()).close();

    // then
    assertAsksForRestart(2, "the Raft group of partition 1 has closed");
    assertEquals(200, get(0, "/actuator/health/liveness").statusCode());

    // when
    cluster.stop(2);
    cluster.start(2);

    // then
    assertEquals(200, get(2, "/actuator/health/liveness").statusCode());
    assertTrue(get(2, "/metrics").body().contains("\nskep_raft_closed 0"));

    // when
    serverOf(2).close();

    // then
    assertAsksForRestart(2, "the Raft server has closed");
  }

  /// Gossip uses the server's port, even if no partition is replicated.
  @Test
  void shouldFailAllProbesWithoutReplicatedPartitions() throws Exception {
    // given
    cluster = new InJvmCluster(ClusterSpec.in(directory).partitions(1)).start();

    // when
    serverOf(0).close();

    // then
    assertAsksForRestart(0, "the Raft server has closed");
  }

  private void assertAsksForRestart(int nodeId, String reason) {
    Await.within(Duration.ofSeconds(10))
        .untilAsserted(
            () -> {
              for (String probe : PROBES) {
                HttpResponse<String> page = get(nodeId, probe);
                assertEquals(503, page.statusCode(), probe);
                assertTrue(page.body().contains(reason), page::body);
              }
            });
    assertTrue(get(nodeId, "/metrics").body().contains("\nskep_raft_closed 1"));
  }

  private RaftServer serverOf(int nodeId) throws ReflectiveOperationException {
    Object server =
        ((BrokerInternalApi) cluster.component(nodeId).internalApi()).running().server();
    Field field = server.getClass().getDeclaredField("server");
    field.setAccessible(true);
    return (RaftServer) field.get(server);
  }

  private HttpResponse<String> get(int nodeId, String path) {
    URI uri = URI.create("http://127.0.0.1:" + cluster.monitoringPort(nodeId) + path);
    try {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
