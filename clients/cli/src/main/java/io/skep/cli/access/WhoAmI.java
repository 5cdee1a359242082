package io.skep.cli.access;

import io.skep.api.model.CurrentUser;
import io.skep.api.model.CurrentUserTenant;
import io.skep.cli.connection.Caller;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "whoami",
    description = "Shows as whom the gateway knows you, with your roles, groups and tenants.")
public final class WhoAmI implements Runnable {
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    CurrentUser me = Caller.of(server);
    if (output.tookJson(me)) return;
    output.say(
        "%s at %s, %s",
        Table.whole(me.username()),
        server.base(),
        me.authentication().equals("none")
            ? "without authentication"
            : "with a " + me.authentication());
    show("Roles", me.roles());
    show("Groups", me.groups());
    show("Tenants", me.tenants().stream().map(CurrentUserTenant::tenantId).toList());
  }

  private void show(String label, List<String> names) {
    if (!names.isEmpty()) output.say("%s: %s", label, Table.whole(String.join(", ", names)));
  }
}
