package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;
import java.util.List;

/// Wraps a command whose sender may access only some tenants: other tenants' data appears not to
/// exist. Deferred follow-ups need no restriction, because their target has already been checked.
///
/// @param command not another [RestrictedCommand]
/// @param tenantIds one or more
public record RestrictedCommand(Command command, List<String> tenantIds) implements Envelope {

  /// Wraps a command that identifies its target by key, unless its sender may access all tenants.
  ///
  /// @param tenantIds empty for all tenants
  public static Command of(Command command, List<String> tenantIds) {
    return tenantIds.isEmpty() || !command.kind().isByKey()
        ? command
        : new RestrictedCommand(command, tenantIds);
  }
}
