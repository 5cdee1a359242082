package io.skep.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.query.RetentionShortfalls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BrokerReportsTest {
  private static final ClusterLayout LAYOUT =
      ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 2, 1));

  @Test
  void shouldWarnOfAShortenedRetentionAndStayHealthy() {
    var report = reports(partitionId -> partitionId == 2 ? 1_000 : 0).report(LAYOUT);

    assertTrue(report.isHealthy());
    assertEquals(1, report.problems().size());
    assertTrue(report.problems().getFirst().contains("partitions [2] before"));
  }

  @Test
  void shouldNotWarnWhileTheRetentionPeriodIsKept() {
    assertEquals(List.of(), reports(_ -> 0).report(LAYOUT).problems());
  }

  private static BrokerReports reports(RetentionShortfalls shortfalls) {
    return new BrokerReports(
        new HealthyNode(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(shortfalls));
  }

  private static final class HealthyNode implements NodeStatus {
    private static final Report UP = new Report(List.of());

    @Override
    public Report startup() {
      return UP;
    }

    @Override
    public Report readiness() {
      return UP;
    }

    @Override
    public Report health() {
      return UP;
    }

    @Override
    public Report liveness() {
      return UP;
    }

    @Override
    public List<PartitionReport> partitions() {
      return Stream.of(1, 2)
          .map(id -> new PartitionReport(id, "LEADER", 1, 0, 0, 0, -1, true, true, null, null))
          .toList();
    }

    @Override
    public List<DiskReport> disks() {
      return List.of();
    }
  }
}
