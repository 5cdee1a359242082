package io.skep.cli.instance;

import static java.time.temporal.ChronoUnit.MILLIS;

import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.IncidentPage;
import io.skep.cli.argument.SortOrder;
import io.skep.cli.argument.TimeArguments;
import io.skep.cli.connection.ElementLabels;
import io.skep.cli.connection.Server;
import io.skep.cli.incident.IncidentSelection;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "incidents", description = "Lists open incidents.")
public final class Incidents implements Runnable {
  private static final SortOrder ORDER =
      new SortOrder(
          Map.of(
              "key", "incidentKey",
              "type", "errorType",
              "process", "processDefinitionId",
              "element", "elementId",
              "instance", "processInstanceKey",
              "since", "creationTime"));

  @Mixin private IncidentSelection selection;

  @Option(names = "--all", description = "Include resolved incidents")
  private boolean all;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Raised at or after this time or age, such as 2026-01-31T12:00 or 2h")
  private @Nullable String since;

  @Option(
      names = "--sort",
      paramLabel = "COLUMN",
      description = "Sort by key, type, process, element, instance or since" + SortOrder.HELP)
  private @Nullable String sort;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    Search search =
        new Search("incidents")
            .matching(selection.read(server))
            .where("state", all ? null : "ACTIVE")
            .newestFirst("creationTime")
            .limit(limit);
    if (since != null) {
      Instant from = TimeArguments.past("--since", since, Instant.now());
      search.matching(
          "creationTime", Json.object().put("$gte", from.truncatedTo(MILLIS).toString()));
    }
    var answer = ORDER.apply(sort, search).ask(server, IncidentPage::new);
    var elements = new ElementLabels(server, output);
    var table = new Table("KEY", "TYPE", "PROCESS", "ELEMENT", "INSTANCE", "SINCE", "MESSAGE");
    for (var item : answer.items())
      table.row(
          item.incidentKey(),
          item.errorType(),
          item.processDefinitionId(),
          elements.of(item.processDefinitionKey(), item.elementId()),
          item.processInstanceKey(),
          Output.time(item.creationTime()),
          item.errorMessage());
    output.page(answer, answer.page(), table, "No incidents");
  }
}
