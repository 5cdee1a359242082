package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.in.ClockReport;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.PartitionTimes.Reset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimePagesTest {
  private static final String RESET = "/actuator/cluster/reset-time";

  private final MonitoringFixture monitoring = new MonitoringFixture();

  @AfterEach
  void stop() {
    monitoring.close();
  }

  @Test
  void shouldResetOnlyThePartitionsThatAreClearlyNamed() throws Exception {
    // given
    var asked = new ArrayList<OptionalInt>();
    monitoring.times =
        id -> {
          asked.add(id);
          return CompletableFuture.completedStage(List.of(new Reset(2, 86_400_000, 0)));
        };

    // when
    String body = monitoring.send("POST", RESET + "?partitionId=2").body();

    // then
    assertTrue(body.contains("\"previousTime\":\"1970-01-02T00:00:00Z\""), body);
    assertEquals(200, monitoring.send("POST", RESET).statusCode());
    assertEquals(400, monitoring.send("POST", RESET + "?partition=2").statusCode());
    assertEquals(400, monitoring.send("POST", RESET, "{\"partitionId\":2}").statusCode());
    assertEquals(405, monitoring.read(RESET).statusCode());
    assertEquals(List.of(OptionalInt.of(2), OptionalInt.empty()), asked);
  }

  @Test
  void shouldSayWhyAPartitionWasNotReset() throws Exception {
    // given
    monitoring.times = _ -> CompletableFuture.failedStage(new UnreachableException("no leader"));

    // when
    var response = monitoring.send("POST", RESET);

    // then
    assertEquals(503, response.statusCode());
    assertTrue(response.body().contains("no leader"), response.body());
  }

  @Test
  void shouldShowAWrongClockInMetrics() throws Exception {
    // given
    monitoring.status.clock = new ClockReport(-90_000, "behind", Map.of(3, 120_000L));

    // when
    List<String> lines = monitoring.read("/metrics").body().lines().toList();

    // then
    assertTrue(lines.contains("skep_clock_wrong 1.0"));
    assertTrue(lines.contains("skep_clock_offset_seconds -90.0"));
    assertTrue(lines.contains("skep_partition_time_ahead_seconds{partition=\"3\"} 120.0"));
  }
}
