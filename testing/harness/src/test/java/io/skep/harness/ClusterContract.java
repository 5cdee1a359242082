package io.skep.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that run unchanged on every implementation of [Cluster].
public abstract class ClusterContract {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Set<Integer> UNAVAILABLE = Set.of(429, 502, 503, 504);
  private static final int DUPLICATE = 409;
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <message id="m" name="shipped">
          <extensionElements><zeebe:subscription correlationKey="=id"/></extensionElements>
        </message>
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="wait"/>
          <receiveTask id="wait" messageRef="m"/>
        </process>
      </definitions>
      """;

  @TempDir Path directory;

  @AutoClose
  final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /// Returns a cluster that is not started yet.
  protected abstract Cluster create(ClusterSpec spec);

  @Test
  void shouldRunOneBrokerWithThreePartitionsAndKeepItsData() throws Exception {
    // given
    int grpcPort;
    try (Cluster cluster = create(ClusterSpec.in(directory)).start()) {
      assertReady(cluster, 0, "\"clusterSize\":1", "\"partitionsCount\":3");
      assertEquals(200, publish(cluster, 0));

      // when
      cluster.stop(0);
      cluster.start(0);

      // then
      assertEquals(DUPLICATE, publish(cluster, 0));
      grpcPort = cluster.grpcPort(0);
      assertTrue(isListening(grpcPort));
    }
    assertFalse(isListening(grpcPort));
  }

  @Test
  void shouldRunThreeBrokersAndServeWhileOneIsStopped() throws Exception {
    // given
    try (Cluster cluster = create(ClusterSpec.in(directory).brokers(3).partitions(1)).start()) {
      for (int nodeId = 0; nodeId < 3; nodeId++)
        assertReady(cluster, nodeId, "\"replicationFactor\":3", "\"partitionsCount\":1");
      // An attempt during a change of leader may have been applied.
      assertTrue(Set.of(200, DUPLICATE).contains(publish(cluster, 0)));
      int grpcPort = cluster.grpcPort(0);

      // when
      cluster.stop(0);

      // then
      assertFalse(isListening(grpcPort));
      assertEquals(DUPLICATE, publish(cluster, 1));

      // when
      cluster.start(0);

      // then
      assertEquals(DUPLICATE, publish(cluster, 0));
    }
  }

  @Test
  void shouldCorrelateMessagesToInstancesOnAllPartitions() throws Exception {
    // given
    try (Cluster cluster = create(ClusterSpec.in(directory)).start()) {
      String form =
          "--b\r\ncontent-disposition: form-data; name=\"resources\"; filename=\"a.bpmn\"\r\n\r\n"
              + MODEL
              + "\r\n--b--\r\n";
      post(cluster, "/v2/deployments", "multipart/form-data; boundary=b", form);
      // Instances take turns over the partitions, and these keys all belong to the same one.
      var ids = List.of("a", "d", "g");
      for (String id : ids)
        post(
            cluster,
            "/v2/process-instances",
            "{'processDefinitionId':'order','variables':{'id':'%s'}}".formatted(id));

      // when
      for (String id : ids)
        post(
            cluster,
            "/v2/messages/publication",
            "{'name':'shipped','correlationKey':'%s','timeToLive':3600000}".formatted(id));

      // then
      Await.within(TIMEOUT)
          .value(
              () ->
                  post(cluster, "/v2/process-instances/search", "{'filter':{'state':'COMPLETED'}}"),
              found -> found.contains("\"totalItems\":3"),
              found -> "Expected three completed instances, but found " + found);
    }
  }

  /// Posts JSON that is written with single quotes.
  private String post(Cluster cluster, String path, String json) throws Exception {
    return post(cluster, path, "application/json", json.replace('\'', '"'));
  }

  private String post(Cluster cluster, String path, String type, String body) throws Exception {
    var response =
        send(
            request(cluster.restPort(0), path)
                .header("content-type", type)
                .POST(BodyPublishers.ofString(body)));
    assertEquals(200, response.statusCode(), response::body);
    return response.body();
  }

  private void assertReady(Cluster cluster, int nodeId, String... topologyParts) throws Exception {
    assertEquals(200, send(request(cluster.monitoringPort(nodeId), "/ready")).statusCode());
    String topology = send(request(cluster.restPort(nodeId), "/v2/topology")).body();
    for (String part : topologyParts) assertTrue(topology.contains(part), topology);
  }

  /// Publishes the same message each time, and returns the status.
  private int publish(Cluster cluster, int nodeId) {
    String message =
        "{\"name\":\"paid\",\"correlationKey\":\"a\",\"messageId\":\"1\",\"timeToLive\":3600000}";
    var request =
        request(cluster.restPort(nodeId), "/v2/messages/publication")
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(message));
    return Await.within(TIMEOUT)
        .valueOrLast(() -> send(request).statusCode(), status -> !UNAVAILABLE.contains(status));
  }

  private static HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(TIMEOUT);
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), BodyHandlers.ofString());
  }

  private static boolean isListening(int port) {
    try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
