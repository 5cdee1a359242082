package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import java.util.List;

/// A command whose sender may access only some tenants: the data of others appears not to exist.
/// Steps that are left for a later turn are about what it was found to see.
///
/// @param command no [RestrictedCommand] itself
/// @param tenantIds one or more
public record RestrictedCommand(Command command, List<String> tenantIds) implements Envelope {

  @Override
  public int sinceLogic() {
    return 1;
  }

  /// The command itself if it names the tenant that it is about, or if its sender may see
  /// everything.
  ///
  /// @param tenantIds empty for all tenants
  public static Command of(Command command, List<String> tenantIds) {
    return tenantIds.isEmpty() || !command.kind().isByKey()
        ? command
        : new RestrictedCommand(command, tenantIds);
  }
}
