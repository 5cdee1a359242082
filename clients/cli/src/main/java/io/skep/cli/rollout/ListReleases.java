package io.skep.cli.rollout;

import static java.util.stream.Collectors.joining;

import io.skep.api.model.Release;
import io.skep.api.model.ReleaseList;
import io.skep.api.model.ReleaseMember;
import io.skep.api.model.ReleaseRollout;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "list",
    description = {
      "Lists the releases, and the other deployments that are staged or rolled back, newest first.",
      "A promoted release is listed while one of its members is the default."
    })
public final class ListReleases implements Runnable {
  private static final int SHOWN_MEMBERS = 3;

  @Mixin private TenantFilter tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = new ReleaseList(server.get("/releases" + tenant.query()));
    if (output.tookJson(answer)) return;
    List<Release> items = answer.items();
    var table = new Table("KEY", "STATE", "MEMBERS");
    for (Release item : items)
      table.row(item.deploymentKey(), Output.words(item.state()), members(item.members()));
    table.optionalColumn("ROLLOUT", items.stream().map(ListReleases::terms).toList());
    TenantFilter.addColumn(table, items.stream().map(Release::tenantId).toList());
    output.table(table, "No releases. Run 'skep release stage FILE'");
    if (answer.hasMore()) output.say("Older ones without a rollout are left out");
  }

  private static String members(List<ReleaseMember> all) {
    String shown =
        all.stream()
            .limit(SHOWN_MEMBERS)
            .map(each -> each.id() + " v" + each.version())
            .collect(joining(", "));
    int more = all.size() - SHOWN_MEMBERS;
    return more > 0 ? "%s and %,d more".formatted(shown, more) : shown;
  }

  private static String terms(Release release) {
    if (!release.hasRollout()) return "";
    ReleaseRollout rollout = release.rollout();
    return Percent.text(rollout.percent())
        + (rollout.hasCondition() ? ", condition" : "")
        + (rollout.hasGuard() ? ", guard" : "");
  }
}
