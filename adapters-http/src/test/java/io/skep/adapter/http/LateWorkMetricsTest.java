package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.in.NodeStatus.PartitionReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class LateWorkMetricsTest {
  private static List<PartitionReport> partitionOneAs(String role) {
    return List.of(new PartitionReport(1, role, 1, 1, 1, 1, 1, true, true, null, null));
  }

  private static void assertHas(String line, String page) {
    assertTrue(page.contains(line), () -> line + " in " + page);
  }

  @Test
  void shouldCountOnlyOnTheLeaderOfPartitionOneAndNotForEachScrape() throws Exception {
    try (var node = new MonitoringFixture()) {
      // given
      for (int i = 1; i <= 202; i++) node.notifications.addLateWork("p" + i, i);
      node.status.partitions = partitionOneAs("FOLLOWER");
      node.read("/metrics");
      assertEquals(0, node.notifications.counts.get());

      // when
      node.status.partitions = partitionOneAs("LEADER");
      node.read("/metrics");
      String page = node.read("/metrics").body();

      // then
      assertEquals(1, node.notifications.counts.get());
      assertHas("skep_overdue_tasks{process=\"p3\",tenant=\"<default>\"} 3.0", page);
      assertHas("skep_overdue_tasks{process=\"other\",tenant=\"\"} 3.0", page);
      assertHas("skep_late_instances{process=\"p3\",tenant=\"<default>\"} 6.0", page);
      node.status.partitions = partitionOneAs("FOLLOWER");
      assertFalse(node.read("/metrics").body().contains("skep_overdue_tasks{"));
    }
  }

  @Test
  void shouldReportNotificationsThatFailWithoutFailingTheHealthCheck() throws Exception {
    try (var node = new MonitoringFixture()) {
      int before = node.read("/health").statusCode();
      assertHas("skep_notifications_failing 0.0", node.read("/metrics").body());

      node.notifications.problem = "The process is paused";

      assertHas("skep_notifications_failing 1.0", node.read("/metrics").body());
      assertHas("The process is paused", node.read("/health").body());
      assertEquals(before, node.read("/health").statusCode());
    }
  }
}
