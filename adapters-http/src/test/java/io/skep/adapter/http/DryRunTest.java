package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Each request that changes something honors `dryRun` or refuses it.
class DryRunTest {
  private static final String PURGE = "/actuator/cluster/purge";
  private static final List<String> OTHER_SPELLINGS =
      List.of("dryrun=true", "dry-run", "DRY_RUN=1", "dryRun=yes", "dryRun=false&dryRun=true");

  private final MonitoringFixture monitoring = new MonitoringFixture();

  @AfterEach
  void stop() {
    monitoring.close();
  }

  private void assertRefused(String call, String query, String body) throws Exception {
    String[] words = call.split(" ", 2);
    var answer = monitoring.send(words[0], words[1] + "?" + query, body);
    assertEquals(400, answer.statusCode(), call + "?" + query + ": " + answer.body());
  }

  @Test
  void shouldRefuseItWhereThereIsNoDryRun() throws Exception {
    for (String call :
        List.of(
            "POST /actuator/rebalance",
            "POST /actuator/exporting/pause",
            "POST /actuator/exporting/resume",
            "POST /actuator/exporters/file/disable",
            "POST /actuator/backups",
            "DELETE /actuator/backups/1",
            "DELETE /actuator/backupRuntime/1/",
            "DELETE /actuator/clock",
            "POST /actuator/cluster/reset-time",
            "POST /actuator/cluster/end-safe-mode",
            "DELETE /actuator/cluster/changes/1")) {
      assertRefused(call, "dryRun=true", "");
      for (String query : OTHER_SPELLINGS) assertRefused(call, query, "");
    }
    assertRefused("POST /actuator/clock/add", "dryRun=true", "{\"offsetMilli\":1}");
    assertEquals(0, monitoring.plan.rebalanced);
  }

  @Test
  void shouldOnlyPlanAChangeOfTheCluster() throws Exception {
    String change = "{\"partitions\":{\"count\":4}}";

    for (String query : OTHER_SPELLINGS) assertRefused("PATCH /actuator/cluster", query, change);
    var planned = monitoring.send("PATCH", "/actuator/cluster?dryRun=true", change);

    assertEquals(202, planned.statusCode());
    assertNull(monitoring.plan.layout.change());
  }

  @Test
  void shouldPurgeNothingInADryRunOrWithAnUnknownParameter() throws Exception {
    var tried = monitoring.send("POST", PURGE + "?dryRun=true");
    for (String query : OTHER_SPELLINGS) assertRefused("POST " + PURGE, query, "");
    assertRefused("POST " + PURGE, "dyrRun=true", "");
    assertRefused("POST " + PURGE, "", "{\"dryRun\":true}");

    assertEquals(200, tried.statusCode());
    assertTrue(tried.body().contains("\"dryRun\":true"), tried::body);
    assertEquals(0, monitoring.purge.lastCompletedChangeId());
    assertEquals("{\"changeId\":1}", monitoring.send("POST", PURGE + "?dryRun=false", "{}").body());
  }

  @Test
  void shouldRefuseUnknownParametersOnlyWhereDataIsDeleted() throws Exception {
    assertRefused("DELETE /actuator/backups/1", "preview=true", "");

    assertEquals(200, monitoring.send("POST", "/actuator/rebalance?a=b&dryRun=false").statusCode());
  }
}
