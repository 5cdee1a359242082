package io.skep.cli.names;

import io.skep.api.ClientException;
import io.skep.api.model.CurrentUserTenant;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.Caller;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;

/// Names the caller's tenants after a command was denied in another one.
final class OwnTenants {
  private OwnTenants() {}

  static void suggest(Tenant used, Server server, Output output) {
    List<String> own;
    try {
      own = Caller.of(server).tenants().stream().map(CurrentUserTenant::tenantId).toList();
    } catch (Problem | ClientException _) {
      // The command's own error stands.
      return;
    }
    if (own.isEmpty() || own.contains(used.id())) return;
    output.warn(
        own.size() == 1
            ? "Use your tenant: --tenant " + Table.whole(own.getFirst())
            : "Use --tenant with one of your tenants: " + Table.whole(String.join(", ", own)));
  }
}
