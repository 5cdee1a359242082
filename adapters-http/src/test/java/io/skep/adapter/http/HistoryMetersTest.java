package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.in.HistoryMoves.MoveReport;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryMetersTest {
  private final MonitoringFixture fixture = new MonitoringFixture();

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void shouldTellForHowLongInstancesCouldNotBeMovedAndStayWell() throws Exception {
    // given
    fixture.moves = List.of(new MoveReport(1, 0, ""), new MoveReport(2, 90_000, "refused"));

    // when
    var health = fixture.read("/health");
    var metrics = fixture.read("/metrics");

    // then
    assertEquals(200, health.statusCode());
    assertTrue(health.body().contains("partition 2 keeps"), health.body());
    assertTrue(health.body().contains("90 seconds ago: refused"), health.body());
    assertFalse(health.body().contains("partition 1"), health.body());
    String name = "skep_history_move_waiting_seconds";
    assertTrue(metrics.body().contains(name + "{partition=\"1\"} 0.0"), metrics.body());
    assertTrue(metrics.body().contains(name + "{partition=\"2\"} 90.0"), metrics.body());
  }
}
