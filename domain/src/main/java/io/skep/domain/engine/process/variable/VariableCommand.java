package io.skep.domain.engine.process.variable;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.process.audit.AuditActions;
import io.skep.domain.engine.process.audit.Subject;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.instance.SuspensionGate;
import io.skep.domain.engine.process.permission.CommandPermits;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;

/// What can be done with variables from outside.
public sealed interface VariableCommand extends Command {

  /// @param local whether all are set in this very scope; else each in the nearest scope that has
  ///   it, or the root
  record SetVariables(long elementInstanceKey, JsonObject variables, boolean local)
      implements VariableCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("VARIABLE_DOCUMENT", "UPDATE", SetVariables::elementInstanceKey)
            .permissionOnInstance(CommandPermits.UPDATE_INSTANCE)
            .audited(
                c -> AuditActions.updating(Subject.VARIABLE, c.elementInstanceKey(), c.variables()))
            .refusedWhileSuspended(
                (c, turn) -> SuspensionGate.ifUserTask(c.elementInstanceKey(), turn))
            .variables(
                (c, f) -> new SetVariables(c.elementInstanceKey, f.filter(c.variables), c.local))
            .size(
                c -> Footprint.of(c.variables()),
                (c, turn) ->
                    InstanceSizeLimit.refuses(
                        c.elementInstanceKey(), c.variables(), c.local(), turn))
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
