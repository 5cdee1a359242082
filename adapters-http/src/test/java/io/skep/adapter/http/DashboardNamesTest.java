package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryState;
import io.skep.port.in.NodeStatus.DiskReport;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.in.query.RetentionShortfalls.LargeInstances;
import io.skep.port.out.PartitionMetrics.JobBacklog;
import io.skep.port.out.PartitionMetrics.LimitUsage;
import io.skep.port.out.PartitionMetrics.RolloutState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An alert on a metric that is not exported never fires.
class DashboardNamesTest {
  private static final Pattern NAME =
      Pattern.compile(
          "\\b(?:(?:zeebe|skep|atomix|jvm|process|grpc_server)_\\w+|disk_free_bytes)\\b(?=[ {)\\[])");

  /// Only a broker with certificates has it.
  private static final String CERTIFICATES = "skep_certificate_end_timestamp_seconds";

  /// Only a broker that traces has it.
  private static final String SPANS = "skep_spans_failing";

  /// Only a broker with exporters has them; the tests of the record stream ask for them by name.
  private static final List<String> RECORDS =
      List.of("skep_records_replaced_total", "skep_records_unwritable");

  private final MonitoringFixture monitoring = new MonitoringFixture();

  @AfterEach
  void stop() {
    monitoring.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yml", "grafana.json"})
  void shouldAskForNamesThatMetricsHave(String file) throws Exception {
    // given
    everythingHappens();
    String page = monitoring.read("/metrics").body();
    String text = Files.readString(Path.of("../packaging/monitoring", file));

    // when
    var asked = new TreeSet<String>();
    NAME.matcher(text).results().forEach(name -> asked.add(name.group()));

    // then
    assertTrue(asked.size() > 8, asked::toString);
    asked.remove(CERTIFICATES);
    asked.remove(SPANS);
    RECORDS.forEach(asked::remove);
    asked.removeIf(name -> page.contains("\n" + name + " ") || page.contains("\n" + name + "{"));
    assertEquals(List.of(), List.copyOf(asked));
  }

  @Test
  void shouldHaveHelpForEveryFamily() throws Exception {
    // given
    everythingHappens();
    monitoring.partitions.element(1, "activated", "PROCESS");
    monitoring.gateway.ended("CompleteJob", "NOT_FOUND", 1);
    monitoring.gateway.waiting("payment", 1);

    // when
    String page = monitoring.read("/metrics").body();

    // then
    var without =
        page.lines()
            .filter(line -> line.startsWith("# TYPE "))
            .map(line -> line.split(" ", -1)[2])
            .filter(name -> !Pattern.compile("# HELP " + name + " +\\S+ \\S").matcher(page).find());
    assertEquals(List.of(), without.toList());
  }

  @Test
  void shouldBeginCountersAtZero() throws Exception {
    // given
    monitoring.partitions.role(1, 1);
    monitoring.partitions.job(1, "created", "payment");

    // when
    String page = monitoring.read("/metrics").body();

    // then
    for (String series :
        List.of(
            "zeebe_incident_events_total{action=\"created\"",
            "zeebe_incident_events_total{action=\"resolved\"",
            "zeebe_executed_instances_total{action=\"terminated\"",
            "zeebe_job_events_total{action=\"failed\"")) {
      assertTrue(
          page.lines().anyMatch(line -> line.startsWith(series) && line.endsWith(" 0.0")), series);
    }
  }

  @Test
  void shouldShowJobLimitsWhileTheyAreReported() throws Exception {
    monitoring.partitions.jobLimits(2, List.of(new LimitUsage("eu", "payment", 1, 7, true)));
    String series = "skep_job_limit_waiting_jobs{partition=\"2\",tenant=\"eu\",type=\"payment\"}";
    assertTrue(monitoring.read("/metrics").body().contains(series + " 7.0"));
    monitoring.partitions.jobLimits(2, List.of(new LimitUsage("eu", "payment", 1, 3, true)));
    assertTrue(monitoring.read("/metrics").body().contains(series + " 3.0"));

    monitoring.partitions.jobLimits(2, List.of());

    assertFalse(monitoring.read("/metrics").body().contains(series));
  }

  @Test
  void shouldShowRolloutsWhileTheyAreReported() throws Exception {
    String labels = "{process=\"order\",tenant=\"eu\",version=\"2\"} ";
    monitoring.partitions.rollouts(List.of(new RolloutState("eu", "order", 2, 0.05, false)));
    String running = monitoring.read("/metrics").body();
    assertTrue(running.contains("skep_rollout_share" + labels + "0.05"), running);
    assertTrue(running.contains("skep_rollout_stopped" + labels + "0.0"), running);

    monitoring.partitions.rollouts(List.of(new RolloutState("eu", "order", 2, 0, true)));
    String stopped = monitoring.read("/metrics").body();
    assertTrue(stopped.contains("skep_rollout_stopped" + labels + "1.0"), stopped);

    monitoring.partitions.rollouts(List.of());
    assertFalse(monitoring.read("/metrics").body().contains(labels));
  }

  private void everythingHappens() {
    monitoring.status.overload();
    var partitions = monitoring.partitions;
    partitions.received(1);
    partitions.dropped(1);
    partitions.answered(1, 1);
    partitions.applied(1, 1, 1, 1, 1);
    partitions.job(1, "completed", "payment");
    partitions.instance(1, "activated");
    partitions.created(1);
    partitions.incident(1, "created");
    partitions.inFlight(1, 1, 1);
    partitions.role(1, 3);
    partitions.jobBacklogs(1, List.of(new JobBacklog("<default>", "payment", 2, 0)));
    monitoring.large = List.of(new LargeInstances("<default>", "poll", 1));
    partitions.jobLimits(1, List.of(new LimitUsage("<default>", "payment", 1, 2, true)));
    partitions.rollouts(List.of(new RolloutState("<default>", "order", 2, 0.05, false)));
    monitoring.notifications.addLateWork("order", 1);
    monitoring.gateway.started("CompleteJob");
    monitoring.gateway.ended("CompleteJob", "OK", 1);
    var history = new HistoryStatus(1, HistoryState.READY, 1, 1, List.of(), "");
    monitoring.status.partitions =
        List.of(new PartitionReport(1, "LEADER", 1, 1, 1, 1, 1, true, true, history, null));
    monitoring.status.disks = List.of(new DiskReport("data", 3, 2, 1, true, true));
    var partition = new PartitionState(1, PartitionRole.LEADER, 1, true);
    monitoring.topology =
        new Topology(List.of(new Broker(0, new Address("a", 1), "1", List.of(partition))), 1, 1, 1);
  }
}
