package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.in.admin.ClusterClock.UnreachableException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SafeModePageTest {
  private static final String END = "/actuator/cluster/end-safe-mode";

  @AutoClose private final MonitoringFixture monitoring = new MonitoringFixture();

  @Test
  void shouldEndSafeModeOnlyForAPlainPost() throws Exception {
    assertEquals(405, monitoring.read(END).statusCode());
    assertEquals(400, monitoring.send("POST", END + "?partitionId=1").statusCode());
    assertEquals(400, monitoring.send("POST", END, "{}").statusCode());
    assertEquals("{\"safeMode\":false}", monitoring.send("POST", END).body().strip());
  }

  @Test
  void shouldReportAPartitionThatStaysInSafeMode() throws Exception {
    // given
    monitoring.safeMode =
        () -> CompletableFuture.failedStage(new UnreachableException("partition 2 is away"));

    // when
    var response = monitoring.send("POST", END);

    // then
    assertEquals(503, response.statusCode());
    assertTrue(response.body().contains("partition 2 is away"), response::body);
  }
}
