package io.skep.cli.incident;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.IncidentGroup;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "incident-groups",
    description = {
      "Groups the open incidents by cause, process and element. The group that began last comes first.",
      "TREND shows when they were raised, in eight steps over the last 24 hours."
    })
public final class IncidentGroups implements Runnable {
  private static final String BARS = "▁▂▃▄▅▆▇█";
  private static final int HOURS_PER_BAR = 3;

  @Mixin private IncidentSelection selection;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = IncidentSelection.groups(selection.read(server), 0, limit, server);
    var table =
        new Table("GROUP", "COUNT", "FIRST", "LAST", "TREND", "PROCESS", "ELEMENT", "CAUSE");
    for (IncidentGroup group : answer.items())
      table.wholeRow(
          group.groupId(),
          group.incidentCount(),
          Output.time(group.firstOccurrence()),
          Output.time(group.lastOccurrence()),
          bars(group.trend().stream().map(JsonNode::asLong).toList()),
          nameOr(group.processDefinitionName(), group.processDefinitionId())
              + (group.tenantId().equals("<default>") ? "" : " (" + group.tenantId() + ")"),
          nameOr(group.elementName(), group.elementId()),
          group.errorCause().isEmpty() ? "No error message" : group.errorCause());
    output.page(answer, answer.page(), table, "No incidents");
  }

  private static String nameOr(String name, String id) {
    return name.isBlank() ? id : name.replaceAll("\\s+", " ");
  }

  private static String bars(List<Long> hours) {
    long[] sums = new long[Math.ceilDiv(hours.size(), HOURS_PER_BAR)];
    for (int i = 0; i < hours.size(); i++) sums[i / HOURS_PER_BAR] += hours.get(i);
    long most = Arrays.stream(sums).max().orElse(0);
    var bars = new StringBuilder();
    for (long sum : sums)
      bars.append(sum == 0 ? '·' : BARS.charAt((int) Math.ceilDiv(sum * BARS.length(), most) - 1));
    return bars.toString();
  }
}
