package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.in.NodeStatus.Check;
import io.skep.port.in.NodeStatus.OutboxReport;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.in.NodeStatus.Report;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What there is to see and to do.
@Timeout(60)
class MonitoringPagesTest {
  @AutoClose private final MonitoringFixture monitoring = new MonitoringFixture();

  @Test
  void shouldShowWhatTheClusterShouldLookLike() throws Exception {
    // when
    var page = monitoring.read("/actuator/cluster");

    // then
    assertEquals(200, page.statusCode());
    assertTrue(
        page.body()
            .startsWith(
                "{\"version\":1,\"brokers\":[{\"id\":0,\"state\":\"ACTIVE\",\"version\":1,\"partitions\":["
                    + "{\"id\":1,\"state\":\"ACTIVE\",\"priority\":2},"
                    + "{\"id\":3,\"state\":\"ACTIVE\",\"priority\":1}]},{\"id\":1,"),
        page::body);
  }

  @Test
  void shouldRebalanceWhenToldTo() throws Exception {
    // when
    var told = monitoring.send("POST", "/actuator/rebalance");
    var looked = monitoring.send("GET", "/actuator/rebalance");

    // then
    assertEquals(200, told.statusCode());
    assertEquals(405, looked.statusCode());
    assertEquals("POST", looked.headers().firstValue("Allow").orElseThrow());
    assertEquals(1, monitoring.plan.rebalanced);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/ready",
        "/health",
        "/startup",
        "/actuator/health",
        "/actuator/health/readiness",
        "/actuator/health/startup",
        "/actuator/health/status",
        "/actuator/health/liveness",
        "/actuator/health/gateway"
      })
  void shouldAnswerProbesDirectlyWithTheirStatus(String path) throws Exception {
    // given
    var down = new Report(List.of(new Check("brokerReady", false, "partition 2 is not open")));

    // when
    var up = monitoring.read(path);
    monitoring.status.startup = down;
    monitoring.status.readiness = down;
    monitoring.status.health = down;
    monitoring.status.liveness = down;
    monitoring.status.serving = down;
    var missing = monitoring.read(path);

    // then
    assertEquals(200, up.statusCode());
    assertTrue(up.body().startsWith("{\"status\":\"UP\",\"components\":{"), up.body());
    assertEquals(503, missing.statusCode());
    assertEquals(
        "{\"status\":\"DOWN\",\"missing\":[\"brokerReady: partition 2 is not open\"],"
            + "\"components\":{\"brokerReady\":{\"status\":\"DOWN\",\"details\":"
            + "{\"missing\":\"partition 2 is not open\"}}}}",
        missing.body());
    assertEquals("application/json", missing.headers().firstValue("content-type").orElse(""));
  }

  @Test
  void shouldExportBrokenLinksAndTheAgeOfUndeliveredMessages() throws Exception {
    // given
    monitoring.status.brokenLinks = 2;
    monitoring.status.outboxes = List.of(new OutboxReport(3, 1, 1_500, 7));

    // when
    String page = monitoring.read("/metrics").body();

    // then
    assertTrue(page.contains("\nskep_broken_links 2.0\n"), page);
    assertTrue(
        page.contains("\nskep_outbox_oldest_message_age_seconds{partition=\"3\"} 1.5\n"), page);
    assertTrue(
        page.contains("\nskep_instances_waiting_for_partition{partition=\"3\"} 7.0\n"), page);
  }

  @Test
  void shouldTellEachProbeFromTheOthers() throws Exception {
    // given
    monitoring.status.readiness = new Report(List.of(new Check("brokerReady", false, "wait")));

    // when
    var ready = monitoring.read("/ready");
    var startup = monitoring.read("/startup");

    // then
    assertEquals(503, ready.statusCode());
    assertEquals(200, startup.statusCode());
    assertTrue(startup.body().contains("brokerStartup"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/metrics", "/actuator/prometheus", "/metrics?name=x", "/metrics/"})
  void shouldShowMetricsAsPrometheusText(String path) throws Exception {
    // given
    monitoring.partitions.received(1);

    // when
    var response = monitoring.read(path);

    // then
    assertEquals(200, response.statusCode());
    assertEquals(
        "text/plain; version=0.0.4; charset=utf-8",
        response.headers().firstValue("content-type").orElse(""));
    assertTrue(
        response.body().contains("zeebe_received_request_count_total{partition=\"1\"} 1.0\n"),
        response.body());
  }

  @Test
  void shouldShowPartitionsAndConfiguration() throws Exception {
    // given
    monitoring.status.partitions =
        List.of(new PartitionReport(1, "LEADER", 3, 40, 12, 11, 7, true, true, null, null));

    // when
    var partitions = monitoring.read("/actuator/partitions");
    var configuration = monitoring.read("/actuator/configprops");
    var info = monitoring.read("/actuator/info");

    // then
    assertEquals(
        "{\"1\":{\"role\":\"LEADER\",\"term\":3,\"processedPosition\":40,\"committedIndex\":12,"
            + "\"appliedIndex\":11,\"snapshotIndex\":7,\"stateBytes\":0,\"health\":\"HEALTHY\"}}",
        partitions.body());
    assertEquals(
        "{\"properties\":{\"zeebe.broker.cluster.nodeId\":"
            + "{\"value\":\"0\",\"source\":\"default\"}}}",
        configuration.body());
    assertEquals(
        "{\"build\":{\"group\":\"io.skep\",\"name\":\"Skep\",\"version\":\"1.2.3\"}}", info.body());
  }
}
