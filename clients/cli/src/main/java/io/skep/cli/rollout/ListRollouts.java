package io.skep.cli.rollout;

import io.skep.api.model.Rollout;
import io.skep.api.model.RolloutStatus;
import io.skep.api.model.RolloutStatusList;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "list-rollouts",
    description = "Lists the processes that have a rollout, or a staged or rolled-back version.")
public final class ListRollouts implements Runnable {
  @Mixin private TenantFilter tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = new RolloutStatusList(server.get("/rollouts" + tenant.query()));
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
    table.optionalColumn(
        "RELEASE",
        column(items, each -> each.rollout().isOfRelease() ? each.rollout().deploymentKey() : ""));
    TenantFilter.addColumn(table, column(items, RolloutStatus::tenantId));
    output.table(table, "No rollouts or staged versions. Run 'skep release stage FILE'");
    for (RolloutStatus item : items)
      for (String warning : item.warnings())
        output.warn("Warning: process %s: %s".formatted(item.processDefinitionId(), warning));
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
