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

  /// Starts each process whose conditional start event is true for the given variables. The new
  /// instances get these variables.
  ///
  /// @param processDefinitionKey the only definition to check, of any version; 0 or less to check
  ///   the newest version of every process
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
            .size(Adds.INSTANCES, c -> Footprint.of(c.variables()))
            .evaluating();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Evaluates a condition whose variables changed while its process instance was suspended. Only
  /// the engine issues this command.
  record CheckCondition(long conditionKey) implements ConditionCommand, ElementStep {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
