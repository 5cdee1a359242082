package io.skep.cli.connection;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.VersionStatistics;
import io.skep.api.model.VersionStatisticsPage;
import java.util.HashMap;
import java.util.Map;

/// Counts the active and suspended process instances that the caller may read.
public final class RunningInstances {
  private static final String COUNTS =
      "/process-definitions/statistics/process-instances-by-version";
  private static final int PAGE = 1_000;

  private RunningInstances() {}

  /// Returns the counts by process definition key. A version without instances has no entry.
  ///
  /// @param filter of process instances
  public static Map<String, Long> byVersion(ObjectNode filter, Server server) {
    var counts = new HashMap<String, Long>();
    ObjectNode body = Json.object().set("filter", filter);
    for (int from = 0; ; from += PAGE) {
      body.putObject("page").put("from", from).put("limit", PAGE);
      var page = new VersionStatisticsPage(server.post(COUNTS, body)).items();
      for (VersionStatistics each : page)
        counts.put(
            each.processDefinitionKey(),
            each.activeInstancesWithIncidentCount() + each.activeInstancesWithoutIncidentCount());
      if (page.size() < PAGE) return counts;
    }
  }
}
