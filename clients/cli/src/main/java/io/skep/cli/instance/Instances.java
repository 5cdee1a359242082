package io.skep.cli.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Search;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.ProcessInstancePage;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.SortOrder;
import io.skep.cli.connection.Lookups;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "instances",
    description = {
      "Lists process instances, newest first. Shows active instances unless you set --state.",
      "A search by business ID, trace or end time includes all states."
    })
public final class Instances implements Runnable {
  private static final SortOrder ORDER =
      new SortOrder(
          Map.of(
              "key", "processInstanceKey",
              "process", "processDefinitionId",
              "version", "processDefinitionVersion",
              "started", "startDate",
              "ended", "endDate",
              "business-id", "businessId"));

  @Parameters(
      arity = "0..1",
      paramLabel = "PROCESS",
      description = "Filter by process ID; 'order*' matches a prefix")
  private @Nullable String process;

  @Mixin private InstanceFilter filter;

  @Option(
      names = "--sort",
      paramLabel = "COLUMN",
      description = "Sort by key, process, version, started, ended or business-id" + SortOrder.HELP)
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
    InstanceFilter.processOf(process, filter.process());
    if (process != null && process.matches(".*[=<>].*"))
      throw new Problem.Misuse(
          "'%s' is not a process ID. To filter by variable, use --where".formatted(process));
    ObjectNode conditions = filter.read();
    boolean isOfActive =
        !filter.hasState()
            && !conditions.has("businessId")
            && !conditions.has("traceId")
            && !conditions.has("endDate");
    Search search =
        new Search("process-instances")
            .matching(conditions)
            .where("processDefinitionId", process)
            .where("state", isOfActive ? "ACTIVE" : null)
            .newestFirst("startDate")
            .limit(limit);
    var answer = ORDER.apply(sort, search).ask(server, ProcessInstancePage::new);
    output.page(
        answer,
        answer.page(),
        table(answer.items()),
        "No matching instances"
            + (isOfActive ? " are active; use --state ALL to include all states" : ""));
  }

  private Table table(List<ProcessInstance> items) {
    var headings =
        new ArrayList<>(
            List.of("KEY", "PROCESS", "VERSION", "STATE", "INCIDENT", "STARTED", "ENDED"));
    if (items.stream().anyMatch(ProcessInstance::hasBusinessId)) headings.add("BUSINESS ID");
    var table = new Table(headings.toArray(String[]::new));
    for (var item : items)
      table.row(
          Stream.of(
                  item.processInstanceKey(),
                  item.processDefinitionId(),
                  item.processDefinitionVersion(),
                  state(item),
                  item.hasIncident() ? "yes" : "",
                  Output.time(item.startDate()),
                  Output.time(item.endDate()),
                  item.businessId())
              .limit(headings.size())
              .toArray());
    Map<String, List<String>> restarts =
        output.isJson()
            ? Map.of()
            : new Lookups(server)
                .restarts(
                    items.stream()
                        .filter(ProcessInstance::hasEndDate)
                        .map(ProcessInstance::processInstanceKey));
    table.optionalColumn(
        "RESTARTED AS",
        items.stream()
            .map(
                item ->
                    String.join(", ", restarts.getOrDefault(item.processInstanceKey(), List.of())))
            .toList());
    return table;
  }

  /// In the console's words.
  private static String state(ProcessInstance instance) {
    return switch (instance.state()) {
      case "ACTIVE" -> instance.hasIncident() ? "INCIDENT" : "RUNNING";
      case "TERMINATED" -> "CANCELED";
      default -> instance.state();
    };
  }
}
