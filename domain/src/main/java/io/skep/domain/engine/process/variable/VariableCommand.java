package io.skep.domain.engine.process.variable;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.AuditActions;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.instance.SuspensionGate;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import org.jspecify.annotations.Nullable;

/// What can be done with variables from outside.
public sealed interface VariableCommand extends Command {

  /// @param local whether all are set in this very scope; else each in the nearest scope that has
  ///   it, or the root
  /// @param expected `null` to set the variables whatever their values are
  record SetVariables(
      long elementInstanceKey, JsonObject variables, boolean local, @Nullable Expectation expected)
      implements VariableCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("VARIABLE_DOCUMENT", "UPDATE", SetVariables::elementInstanceKey)
            .permissionOnInstance(CommandPermits.UPDATE_INSTANCE)
            .audited(
                c -> AuditActions.updating(Subject.VARIABLE, c.elementInstanceKey(), c.variables()))
            .refusedWhileSuspended(
                (c, turn) -> SuspensionGate.ifUserTask(c.elementInstanceKey(), turn))
            .variables(
                (c, f) ->
                    new SetVariables(
                        c.elementInstanceKey, f.filter(c.variables), c.local, c.expected))
            .size(
                c ->
                    Footprint.of(c.variables()) + (c.expected == null ? 0 : c.expected.heapBytes()),
                (c, turn) ->
                    InstanceSizeLimit.refuses(
                        c.elementInstanceKey(), c.variables(), c.local(), turn))
            .byPeople();

    /// Sets the variables whatever their values are.
    public SetVariables(long elementInstanceKey, JsonObject variables, boolean local) {
      this(elementInstanceKey, variables, local, null);
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
