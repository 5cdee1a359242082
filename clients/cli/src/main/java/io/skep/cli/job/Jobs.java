package io.skep.cli.job;

import io.skep.api.model.JobPage;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.argument.SortOrder;
import io.skep.cli.connection.ElementLabels;
import io.skep.cli.connection.Lookups;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "jobs", description = "Lists jobs, newest first.")
public final class Jobs implements Runnable {
  private static final SortOrder ORDER =
      new SortOrder(
          Map.of(
              "key", "jobKey",
              "type", "type",
              "state", "state",
              "retries", "retries",
              "worker", "worker",
              "instance", "processInstanceKey"));

  @Option(names = "--type", paramLabel = "TYPE", description = "Filter by job type")
  private @Nullable String type;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description =
          "Filter by state, such as CREATED, FAILED, TIMED_OUT, ERROR_THROWN or COMPLETED")
  private @Nullable String state;

  @Option(
      names = "--error",
      paramLabel = "TEXT",
      description = "Filter by text in the error message")
  private @Nullable String error;

  @Mixin private ScopeFilter scope;

  @Option(
      names = "--sort",
      paramLabel = "COLUMN",
      description = "Sort by key, type, state, retries, worker or instance" + SortOrder.HELP)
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
    var search = scope.search("jobs");
    if (error != null) search.matching("errorMessage", InstanceFilter.containing("--error", error));
    search
        .where("type", type)
        .where("state", state == null ? null : state.toUpperCase(Locale.ROOT))
        .newestFirst("jobKey")
        .limit(limit);
    var answer = ORDER.apply(sort, search).ask(server, JobPage::new);
    var elements = new ElementLabels(server, output);
    var table =
        new Table(
            "KEY",
            "TYPE",
            "STATE",
            "RETRIES",
            "WORKER",
            "ELEMENT",
            "INSTANCE",
            "ERROR",
            "NEXT RETRY");
    for (var item : answer.items())
      table.row(
          item.jobKey(),
          item.type(),
          item.state(),
          item.retries(),
          item.worker(),
          elements.of(item.processDefinitionKey(), item.elementId()),
          item.processInstanceKey(),
          item.errorMessage(),
          Output.time(item.nextRetryTime()));
    if (!output.isJson()) table.optionalColumn("HELD", holds(answer));
    output.page(answer, answer.page(), table, "No matching jobs");
  }

  /// For each job, what may keep it from workers.
  private List<String> holds(JobPage page) {
    var controls = new JobControls(server);
    Set<String> suspended =
        new Lookups(server)
            .suspended(
                page.items().stream()
                    .filter(job -> !job.hasEndTime())
                    .map(job -> job.processInstanceKey()));
    return page.items().stream()
        .map(
            job -> {
              if (job.hasEndTime()) return "";
              if (suspended.contains(job.processInstanceKey())) return "SUSPENDED";
              return controls.isProcessPaused(job.processDefinitionId(), job.tenantId())
                  ? "PAUSED"
                  : controls.stateOfType(job.type(), job.tenantId());
            })
        .toList();
  }
}
