package io.skep.cli.rollout;

import io.skep.api.Endpoint;
import io.skep.api.model.Rollout;
import io.skep.api.model.RolloutStatus;
import io.skep.api.model.RolloutStatusList;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "list-rollouts",
    description = "Lists the processes that have a rollout, or a staged or rolled-back version.")
public final class ListRollouts implements Runnable {
  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    String only = ScopeFilter.given("--tenant", tenant);
    String query = only == null ? "" : "?tenantId=" + Endpoint.encoded(only);
    var answer = new RolloutStatusList(server.get("/rollouts" + query));
    if (output.tookJson(answer)) return;
    List<RolloutStatus> items = answer.items();
    var table = new Table("PROCESS", "DEFAULT", "ROLLOUT", "INSTANCES", "WITH INCIDENTS");
    for (RolloutStatus item : items)
      table.row(
          item.processDefinitionId(),
          item.hasDefaultVersion() ? String.valueOf(item.defaultVersion().version()) : "none",
          item.hasRollout() ? text(item) : "",
          item.hasRollout() ? String.valueOf(item.rollout().instances()) : "",
          item.hasRollout() ? String.valueOf(item.rollout().withIncidents()) : "");
    table.optionalColumn("STAGED", column(items, each -> withheld(each, "STAGED")));
    table.optionalColumn("ROLLED BACK", column(items, each -> withheld(each, "ROLLED_BACK")));
    if (items.stream().anyMatch(each -> !each.tenantId().equals(ProcessName.DEFAULT_TENANT)))
      table.optionalColumn("TENANT", column(items, RolloutStatus::tenantId));
    output.table(table, "No rollouts or staged versions. Run 'skep deploy --staged FILE'");
  }

  private static String text(RolloutStatus status) {
    Rollout rollout = status.rollout();
    if (!new StatusReport(status).isRunning())
      return "version %d, %s".formatted(rollout.version(), Output.words(rollout.state()));
    return "version %d at %s%s%s"
        .formatted(
            rollout.version(),
            Percent.text(rollout.percent()),
            rollout.hasCondition() ? ", condition" : "",
            rollout.hasGuard() ? ", guard" : "");
  }

  private static String withheld(RolloutStatus status, String state) {
    return new StatusReport(status).withheld(state);
  }

  private static List<String> column(
      List<RolloutStatus> items, Function<RolloutStatus, String> cell) {
    return items.stream().map(cell).toList();
  }
}
