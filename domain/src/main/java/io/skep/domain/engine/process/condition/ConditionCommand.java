package io.skep.domain.engine.process.condition;

import io.skep.domain.cluster.Destination.Any;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;

/// Commands that evaluate conditional events.
public sealed interface ConditionCommand extends Command {

  /// Starts processes whose start event has a condition that is true for some variables. These are
  /// the variables of the new instances.
  ///
  /// @param processDefinitionKey the only one to look at, of any version; 0 and less for the newest
  ///   version of every process
  record EvaluateConditional(JsonObject variables, long processDefinitionKey, String tenantId)
      implements ConditionCommand {
    private static final CommandKind KIND =
        CommandKind.<EvaluateConditional>to("CONDITIONAL_EVALUATION", "EVALUATE", _ -> new Any())
            .permission(
                List.of(CommandPermits.CREATE_INSTANCE), ConditionalStarts::checkPermissions)
            .notAudited()
            .runsWhileSuspended()
            .variables(
                (c, f) ->
                    new EvaluateConditional(
                        f.allowingOverwrite().filter(c.variables),
                        c.processDefinitionKey,
                        c.tenantId))
            .size(Adds.INSTANCES, c -> Footprint.of(c.variables()));

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Looks at a condition that something has changed for while its process instance was suspended.
  /// Never comes from outside.
  record CheckCondition(long conditionKey) implements ConditionCommand, ElementStep {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
