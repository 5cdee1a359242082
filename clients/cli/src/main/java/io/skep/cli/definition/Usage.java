package io.skep.cli.definition;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ProcessUsage;
import io.skep.api.model.ProcessUsageList;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "list-usage",
    description =
        "Lists what each process takes of the cluster, the heaviest first, and which are held or paused. LOAD is its share of the last few seconds on its busiest partition. TIME and WRITTEN count since each partition's leader began to lead.")
public final class Usage implements Runnable {
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = new ProcessUsageList(server.get("/process-usage"));
    if (!output.tookJson(answer))
      output.table(table(answer.items()), "No process has running instances or recent work");
    if (!answer.missingPartitions().isEmpty())
      output.warn(
          "Warning: the figures are incomplete, because there was no answer from "
              + partitions(answer.missingPartitions()));
    if (!answer.safeModePartitions().isEmpty())
      output.warn(
          "Warning: safe mode stops all processes on " + partitions(answer.safeModePartitions()));
    if (answer.isTruncated()) output.warn("Warning: the lightest processes are left out");
  }

  private static Table table(List<ProcessUsage> items) {
    var table = new Table("PROCESS", "LOAD", "TIME", "INSTANCES", "ELEMENTS", "WRITTEN");
    for (ProcessUsage item : items)
      table.row(
          item.processDefinitionId(),
          item.timePercent() + "%",
          String.format(Locale.ROOT, "%.1f s", item.timeMs() / 1e3),
          item.instances(),
          item.activeElements(),
          item.hasVariableBytes() ? size(item.variableBytes()) : "-");
    if (items.stream().anyMatch(item -> !item.tenantId().equals("<default>")))
      table.optionalColumn("TENANT", items.stream().map(ProcessUsage::tenantId).toList());
    table.optionalColumn("STATE", items.stream().map(Usage::state).toList());
    return table;
  }

  private static String state(ProcessUsage item) {
    var marks = new StringJoiner("; ");
    if (!item.heldOnPartitions().isEmpty())
      marks.add("held on " + partitions(item.heldOnPartitions()));
    if (item.hasPausedSince()) marks.add("paused since " + Output.time(item.pausedSince()));
    return marks.toString();
  }

  private static String partitions(List<JsonNode> ids) {
    return ids.stream()
        .map(JsonNode::asText)
        .collect(joining(", ", ids.size() == 1 ? "partition " : "partitions ", ""));
  }

  private static String size(long bytes) {
    if (bytes < 1_000) return bytes + " B";
    if (bytes < 1_000_000) return bytes / 1_000 + " kB";
    return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
  }
}
