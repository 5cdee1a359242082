package io.skep.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camunda.client.CamundaClient;
import io.camunda.client.annotation.Deployment;
import io.camunda.client.annotation.JobWorker;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.spring.client.ClientSettings;
import io.skep.spring.client.SkepClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/// Two replicas of an application that has only Camunda's Spring client, and deploys its models at
/// every start. One replica uses REST, and the other gRPC.
@Tag("slow")
class RestartingReplicasIT {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(2)).every(100);
  private static final int REST = 0;
  private static final int GRPC = 1;
  private static final String STOPPED =
      "skep_rollout_stopped{process=\"order\",tenant=\"<default>\",version=\"2\"} 1.0";

  private final ConfigurableApplicationContext[] replicas = new ConfigurableApplicationContext[2];
  private ProcessCluster cluster;
  private SkepClient operator;

  @EnableAutoConfiguration(
      exclude = {SkepAutoConfiguration.class, DataSourceAutoConfiguration.class})
  @Deployment(resources = {"classpath:releases/good/order.bpmn", "classpath:releases/refund.bpmn"})
  public static class GoodApplication {
    @JobWorker(type = "charge")
    public void charge() {}
  }

  @EnableAutoConfiguration(
      exclude = {SkepAutoConfiguration.class, DataSourceAutoConfiguration.class})
  @Deployment(
      resources = {"classpath:releases/faulty/order.bpmn", "classpath:releases/refund.bpmn"})
  public static class FaultyApplication {
    @JobWorker(type = "charge")
    public void charge() {}

    @JobWorker(type = "charge-by-wallet")
    public void chargeByWallet() {
      throw new IllegalStateException("The wallet is not configured");
    }
  }

  @AfterEach
  void stop() {
    for (var each : replicas) if (each != null) each.close();
    if (cluster != null) cluster.close();
  }

  @Test
  void shouldKeepAFaultyReleaseStoppedWhileItsReplicasRestart(@TempDir Path directory) {
    // given
    cluster = new ProcessCluster(ClusterSpec.in(directory).inMemory()).start();
    var address = URI.create("http://127.0.0.1:" + cluster.restPort(0));
    operator =
        new SkepClient(new ClientSettings(address, null, null, null, null, Duration.ofMinutes(1)));
    restart(REST, GoodApplication.class);
    restart(GRPC, GoodApplication.class);
    operator.send("PUT", "/v2/staging-policies/order", Map.of(), null);

    // when the replicas are replaced one by one
    restart(GRPC, FaultyApplication.class);
    assertOnlyTheFirstVersionStarts();
    String key = operator.get("/v2/releases").at("/items/0/deploymentKey").asText();
    String release = "/v2/releases/" + key;
    assertEquals("STAGED", stateOf(release));
    var guard = Map.of("maxIncidentPercent", 20, "minInstances", 10);
    operator.send("PATCH", release + "/rollout", Map.of("percent", 50, "guard", guard), null);
    restart(REST, FaultyApplication.class);
    assertEquals("ROLLING_OUT", stateOf(release));

    // then
    AWAIT.until(
        "the stop by the guard",
        () -> {
          startOrder(REST);
          return stateOf(release).equals("STOPPED_BY_GUARD");
        });
    AWAIT.until("the metric of the alert", () -> stopMetrics().contains(STOPPED));

    // when they restart, and one of them returns to the earlier application
    restart(GRPC, FaultyApplication.class);
    assertStillStopped(release);
    restart(REST, FaultyApplication.class);
    assertStillStopped(release);
    restart(REST, GoodApplication.class);

    // then
    assertStillStopped(release);
    assertEquals(1, operator.get("/v2/releases").get("items").size());
    assertEquals(2, operator.count("process-definitions", Map.of("processDefinitionId", "order")));
    assertEquals(1, logged("The deployment was staged as release " + key));
    String ignored = "belongs to release " + key;
    assertEquals(1, logged(ignored + ", which is being rolled out"));
    assertEquals(2, logged(ignored + ", which the guard has stopped"));
  }

  private void restart(int replica, Class<?> application) {
    if (replicas[replica] != null) replicas[replica].close();
    replicas[replica] =
        new SpringApplicationBuilder(application)
            .bannerMode(Banner.Mode.OFF)
            .run(
                "--camunda.client.mode=self-managed",
                "--camunda.client.prefer-rest-over-grpc=" + (replica == REST),
                "--camunda.client.request-timeout=1m",
                "--camunda.client.worker.defaults.request-timeout=1s",
                "--camunda.client.rest-address=http://127.0.0.1:" + cluster.restPort(0),
                "--camunda.client.grpc-address=http://127.0.0.1:" + cluster.grpcPort(0));
  }

  /// Returns the version of the new instance.
  private int startOrder(int replica) {
    return replicas[replica]
        .getBean(CamundaClient.class)
        .newCreateInstanceCommand()
        .bpmnProcessId("order")
        .latestVersion()
        .execute()
        .getVersion();
  }

  private void assertOnlyTheFirstVersionStarts() {
    for (int i = 0; i < 20; i++) assertEquals(1, startOrder(i % replicas.length));
  }

  private void assertStillStopped(String release) {
    assertOnlyTheFirstVersionStarts();
    assertEquals("STOPPED_BY_GUARD", stateOf(release));
    assertEquals(1, stopMetrics().stream().filter(STOPPED::equals).count());
  }

  private String stateOf(String release) {
    return operator.get(release).get("state").asText();
  }

  private List<String> stopMetrics() {
    return cluster
        .broker(0)
        .page("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("skep_rollout_stopped"))
        .toList();
  }

  private long logged(String text) {
    return cluster.broker(0).log().lines().filter(line -> line.contains(text)).count();
  }
}
