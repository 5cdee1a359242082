package io.skep.domain.engine.process.decision;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;

/// Commands that evaluate DMN decisions.
public sealed interface DecisionCommand extends Command {

  /// Evaluates a decision without a process.
  ///
  /// @param decisionId selects the newest version; takes precedence unless it is empty
  /// @param decisionKey selects any version if the ID is empty
  record EvaluateDecision(
      String decisionId, long decisionKey, JsonObject variables, String tenantId)
      implements DecisionCommand {
    private static final CommandKind KIND =
        CommandKind.<EvaluateDecision>to(
                "DECISION_EVALUATION", "EVALUATE", _ -> new Destination.Any())
            .permissionByIdOrKey(
                CommandPermits.EVALUATE_DECISION,
                EvaluateDecision::decisionId,
                Decisions::checkPermissions)
            .audited(
                c ->
                    Act.on(Subject.DECISION, Verb.EVALUATE, c.decisionKey())
                        .described(c.decisionId()))
            .runsWhileSuspended()
            .variables(
                (c, f) ->
                    new EvaluateDecision(
                        c.decisionId,
                        c.decisionKey,
                        f.allowingOverwrite().filter(c.variables),
                        c.tenantId))
            .size(Adds.NOTHING, c -> Footprint.of(c.variables()))
            .byPeople()
            .evaluating();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
