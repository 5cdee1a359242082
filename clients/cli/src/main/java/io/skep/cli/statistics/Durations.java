package io.skep.cli.statistics;

import io.skep.api.View;
import io.skep.api.model.ElementFigures;
import io.skep.api.model.TimeFigures;
import io.skep.api.model.VersionFigures;
import io.skep.cli.argument.TimeFilter;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "durations",
    description =
        "Shows the durations of a process's instances by version, and of its elements, slowest"
            + " first. Counts those that ended in the period; durations are at most 2.5%% too low.")
public final class Durations implements Runnable {
  private static final List<String> CSV_COLUMNS =
      List.of(
          "kind",
          "name",
          "tenantId",
          "completed",
          "canceled",
          "active",
          "incidents",
          "medianMs",
          "p95Ms",
          "maxMs",
          "onTime",
          "withTargetTime",
          "isIncomplete");

  @Parameters(paramLabel = "PROCESS", description = "Process ID")
  private String process = "";

  @Option(
      names = "--group-by",
      paramLabel = "NAME",
      description = "Show one row for each value of a variable or member, such as customer.zip")
  private @Nullable String groupBy;

  @Mixin private TimeFilter filter;
  @Mixin private CsvOutput csv;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    boolean isCsv = csv.isWanted(output);
    TimeFilter.Period period = filter.period();
    var request = filter.request(server, process, period);
    // Unlike the request for groups, this one fails for an unknown process.
    var answer =
        new io.skep.api.model.Durations(
            server.post("/process-definitions/statistics/durations", request));
    if (groupBy != null) {
      request.put("bucketMs", period.toMs() - period.fromMs());
      var grouped = Groups.read(server, request, groupBy);
      if (isCsv) csv.print(Groups.CSV_COLUMNS, Groups.rows(grouped), Coverage.of(grouped), output);
      else printGroups(period, grouped);
      return;
    }
    if (isCsv) {
      csv.print(CSV_COLUMNS, rows(answer), Coverage.of(answer), output);
      return;
    }
    if (output.tookJson(answer)) return;
    printHead(period, answer);
    output.table(versions(answer.versions(), answer.instances()));
    if (answer.elements().isEmpty()) return;
    output.say("");
    output.table(elements(answer.elements()));
  }

  private void printGroups(TimeFilter.Period period, io.skep.api.model.Throughput answer) {
    if (output.tookJson(answer)) return;
    printHead(period, answer);
    output.table(Groups.table(answer.groups()), "No instances started or ended in this period");
  }

  private void printHead(TimeFilter.Period period, View answer) {
    output.say("From %s to %s", Output.time(period.fromMs()), Output.time(period.toMs()));
    Coverage.of(answer).print(period.fromMs(), output);
    output.say("");
  }

  /// Both tables in one, whose first column says what a row counts.
  private List<List<Object>> rows(io.skep.api.model.Durations answer) {
    var rows = new ArrayList<List<Object>>();
    boolean isIncomplete = answer.isIncomplete();
    rows.add(cells("process", process, "", answer.instances(), isIncomplete));
    for (var each : answer.versions()) {
      Object version = each.hasVersion() ? Long.valueOf(each.version()) : "";
      rows.add(cells("version", version, each.tenantId(), each, isIncomplete));
    }
    for (var each : answer.elements())
      rows.add(cells("element", each.elementId(), "", each, isIncomplete));
    return rows;
  }

  private static List<Object> cells(
      String kind, Object name, String tenantId, View item, boolean isIncomplete) {
    var figures = new TimeFigures(item.json());
    return List.of(
        kind,
        name,
        tenantId,
        figures.completed(),
        figures.canceled(),
        figures.active(),
        figures.incidents(),
        figures.hasMedianMs() ? figures.medianMs() : "",
        figures.hasP95Ms() ? figures.p95Ms() : "",
        figures.hasMaxMs() ? figures.maxMs() : "",
        figures.hasOnTime() ? figures.onTime().count() : "",
        figures.hasOnTime() ? figures.onTime().total() : "",
        isIncomplete);
  }

  private static Table versions(List<VersionFigures> versions, TimeFigures all) {
    boolean hasTenants = versions.stream().map(VersionFigures::tenantId).distinct().count() > 1;
    Table table = table("VERSION");
    for (var version : versions) {
      String tenant = hasTenants ? " of " + version.tenantId() : "";
      add(table, (version.hasVersion() ? version.version() : "") + tenant, version);
    }
    if (versions.size() != 1) add(table, "all", all);
    OnTimeColumn.addTo(
        table,
        Stream.concat(versions.stream().map(VersionFigures::onTime), Stream.of(all.onTime())));
    return table;
  }

  private static Table elements(List<ElementFigures> elements) {
    Table table = table("ELEMENT");
    elements.stream()
        .sorted(Comparator.comparingLong(each -> each.hasMedianMs() ? -each.medianMs() : 1))
        .forEach(each -> add(table, each.elementId(), each));
    return table;
  }

  private static Table table(String first) {
    return new Table(first, "COMPLETED", "CANCELED", "ACTIVE", "INCIDENTS", "MEDIAN", "P95", "MAX");
  }

  /// @param item has the properties of [TimeFigures], as versions and elements do
  private static void add(Table table, String first, View item) {
    var figures = new TimeFigures(item.json());
    table.row(
        first,
        figures.completed(),
        figures.canceled(),
        figures.active(),
        figures.incidents(),
        figures.hasMedianMs() ? TimeSpans.text(figures.medianMs()) : "",
        figures.hasP95Ms() ? TimeSpans.text(figures.p95Ms()) : "",
        figures.hasMaxMs() ? TimeSpans.text(figures.maxMs()) : "");
  }
}
