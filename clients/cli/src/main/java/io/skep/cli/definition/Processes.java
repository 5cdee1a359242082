package io.skep.cli.definition;

import io.skep.api.Search;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.ProcessDefinitionPage;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.argument.SortOrder;
import io.skep.cli.connection.Lookups;
import io.skep.cli.connection.Server;
import io.skep.cli.job.JobControls;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "processes", description = "Lists the latest version of each deployed process.")
public final class Processes implements Runnable {
  private static final SortOrder ORDER =
      new SortOrder(
          Map.of(
              "process", "processDefinitionId",
              "version", "version",
              "name", "name",
              "key", "processDefinitionKey"));

  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Filter by process ID; * matches any text")
  private @Nullable String process;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  @Option(names = "--all-versions", description = "Include older, staged and rolled-back versions")
  private boolean allVersions;

  @Option(
      names = "--sort",
      paramLabel = "COLUMN",
      description = "Sort by process, version, name or key" + SortOrder.HELP)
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
    Search search = matching().sorted("processDefinitionId", "ASC").limit(limit);
    if (!allVersions) search.where("isLatestVersion", true);
    var answer = ORDER.apply(sort, search).ask(server, ProcessDefinitionPage::new);
    var table = new Table("PROCESS", "VERSION", "NAME", "FILE", "KEY");
    for (var item : answer.items())
      table.row(
          item.processDefinitionId(),
          item.version(),
          item.name(),
          item.resourceName(),
          item.processDefinitionKey());
    RulesColumn.addTo(table, answer.items().stream().map(ProcessDefinition::rules).toList());
    if (!output.isJson())
      table.optionalColumn("STATE", states(answer.items(), allVersions, server));
    output.page(answer, answer.page(), table, table.isEmpty() ? whyNone() : "");
  }

  private Search matching() {
    return new Search("process-definitions")
        .where("processDefinitionId", ScopeFilter.given("--process", process))
        .where("tenantId", ScopeFilter.given("--tenant", tenant));
  }

  private String whyNone() {
    if (!allVersions && !output.isJson() && new Lookups(server).hasWithheld(matching()))
      return "All matching versions are staged or rolled back. Add --all-versions to list them";
    return process == null && tenant == null
        ? "Nothing is deployed. Run 'skep deploy FILE'"
        : "No matching processes";
  }

  /// In the console's words; empty for a process that starts and runs as usual.
  static List<String> states(List<ProcessDefinition> items, boolean mayBeWithheld, Server server) {
    var controls = new JobControls(server);
    var lookups = new Lookups(server);
    List<String> keys = items.stream().map(ProcessDefinition::processDefinitionKey).toList();
    Set<String> paused = lookups.withPausedStartTimers(keys.stream());
    Set<String> withheld = mayBeWithheld ? lookups.withheld(keys.stream()) : Set.of();
    var isPaused = lookups.pausedProcesses();
    var states = new ArrayList<String>();
    for (var item : items) {
      var state = new StringJoiner(", ");
      if (item.state().equals("DELETED")) state.add("DELETED");
      if (item.state().equals("DRAINING")) state.add("DELETED, INSTANCES STILL RUNNING");
      if (withheld.contains(item.processDefinitionKey())) state.add("STAGED OR ROLLED BACK");
      if (isPaused.test(item.processDefinitionId(), item.tenantId())) state.add("PROCESS PAUSED");
      if (paused.contains(item.processDefinitionKey())) state.add("START TIMERS PAUSED");
      if (controls.isProcessPaused(item.processDefinitionId(), item.tenantId()))
        state.add("JOBS PAUSED");
      states.add(state.toString());
    }
    return states;
  }
}
