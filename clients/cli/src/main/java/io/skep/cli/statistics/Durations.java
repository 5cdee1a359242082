package io.skep.cli.statistics;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.argument.TimeFilter;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "durations",
    description =
        "Shows how long the instances of a process take, by version, and its elements, the slowest"
            + " first. Counts what has ended in the period; durations are at most 2.5%% too low.")
public final class Durations implements Runnable {
  @Parameters(paramLabel = "PROCESS", description = "Its id")
  private String process = "";

  @Mixin private TimeFilter filter;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    TimeFilter.Period period = filter.period();
    JsonNode answer =
        server.post(
            "/process-definitions/statistics/durations", filter.request(server, process, period));
    if (output.tookJson(answer)) return;
    output.say("From %s to %s UTC", Output.time(period.fromMs()), Output.time(period.toMs()));
    TimeFilter.tellCoverage(answer, period, output);
    output.say("");
    output.table(versions(answer));
    if (answer.path("elements").isEmpty()) return;
    output.say("");
    output.table(elements(answer.path("elements")));
  }

  private static Table versions(JsonNode answer) {
    JsonNode versions = answer.path("versions");
    boolean hasTenants = versions.findValuesAsText("tenantId").stream().distinct().count() > 1;
    Table table = table("VERSION");
    for (JsonNode version : versions) {
      String tenant = hasTenants ? " of " + Output.text(version, "tenantId") : "";
      table.row(cells(Output.text(version, "version") + tenant, version));
    }
    if (versions.size() != 1) table.row(cells("all", answer.path("instances")));
    return table;
  }

  private static Table elements(JsonNode elements) {
    var sorted = new ArrayList<JsonNode>();
    elements.forEach(sorted::add);
    sorted.sort(Comparator.comparingLong(element -> -element.path("medianMs").asLong(-1)));
    Table table = table("ELEMENT");
    for (JsonNode element : sorted) table.row(cells(Output.text(element, "elementId"), element));
    return table;
  }

  private static Table table(String first) {
    return new Table(first, "COMPLETED", "CANCELED", "ACTIVE", "INCIDENTS", "MEDIAN", "P95", "MAX");
  }

  private static List<String> cells(String first, JsonNode figures) {
    var cells = new ArrayList<>(List.of(first));
    for (String count : List.of("completed", "canceled", "active", "incidents"))
      cells.add(Output.text(figures, count));
    for (String span : List.of("medianMs", "p95Ms", "maxMs"))
      cells.add(figures.hasNonNull(span) ? TimeSpans.text(figures.get(span).asLong()) : "");
    return cells;
  }
}
