package io.skep.domain.engine.process.evaluation;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.cluster.Destination.Any;
import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.ElementPermissions;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;

/// Commands that evaluate an expression without a process.
public sealed interface EvaluationCommand extends Command {

  /// Evaluates an expression, and changes nothing.
  ///
  /// @param expression as written in a model: without a leading `=` it is a plain string
  /// @param tenantId the tenant whose cluster variables the expression can read
  /// @param scopeKey a process instance or an element instance of that tenant, whose variables the
  ///   expression can read unless `variables` hide them; 0 for none
  record EvaluateExpression(String expression, JsonObject variables, String tenantId, long scopeKey)
      implements EvaluationCommand {
    private static final CommandKind KIND =
        CommandKind.<EvaluateExpression>to(
                null,
                null,
                c -> c.scopeKey() == 0 ? new Any() : new Fixed(Routing.ofKey(c.scopeKey())))
            .permissionOnAll(
                new Permit(ResourceType.EXPRESSION, PermissionType.EVALUATE),
                (gate, c) ->
                    ElementPermissions.checkElement(
                        gate, CommandPermits.READ_INSTANCE, c.scopeKey()))
            .notAudited()
            .runsWhileSuspended()
            .size(
                Adds.NOTHING,
                c -> Footprint.of(c.variables()) + Footprint.ofExpression(c.expression()))
            .evaluating();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
