package io.skep.domain.engine.process.decision;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.deployment.DecisionDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// Evaluates deployed DMN decisions for clients and business rule tasks, and records each result as
/// an event.
public final class Decisions {
  private Decisions() {}

  public static void process(DecisionCommand command, Turn turn) {
    switch (command) {
      case EvaluateDecision evaluate -> evaluate(evaluate, turn);
    }
  }

  private static void evaluate(EvaluateDecision command, Turn turn) {
    DecisionDefinition decision = find(command, turn);
    if (decision == null) return;
    var outcome = turn.evaluator().evaluate(decision, command.variables());
    var result = DecisionResult.of(turn.nextKey(), decision, outcome);
    turn.append(new DecisionEvaluated(result, command.variables(), null));
    turn.answer(new Answer.DecisionEvaluated(result));
  }

  /// Finds the decision, or rejects the command and returns `null`. As in Zeebe, a missing decision
  /// is INVALID_ARGUMENT.
  private static @Nullable DecisionDefinition find(EvaluateDecision command, Turn turn) {
    String id = command.decisionId();
    long key = command.decisionKey();
    DecisionDefinition decision =
        id.isEmpty()
            ? turn.state().resources().decision(key)
            : turn.state().resources().latestDecision(id, command.tenantId());
    boolean isThere =
        decision != null && Tenants.same(decision.requirements().tenantId(), command.tenantId());
    if (!isThere) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          id.isEmpty()
              ? "Expected to evaluate decision '%d', but no decision found for key '%d'"
                  .formatted(key, key)
              : "Expected to evaluate decision '%s', but no decision found for id '%s'"
                  .formatted(id, id));
    }
    return isThere ? decision : null;
  }

  /// Evaluates a decision with the variables that are visible to an element instance.
  public static DecisionResult evaluate(
      DecisionDefinition selected, ElementInstance self, Turn turn) {
    DecisionDefinition decision = turn.evaluator().toCall(selected, turn);
    var outcome = turn.evaluator().evaluate(decision, self.key());
    var result = DecisionResult.of(turn.nextKey(), decision, outcome);
    turn.append(new DecisionEvaluated(result, JsonObject.empty(), self.place()));
    return result;
  }

  /// Checks the decision that an evaluation names by its key.
  static void checkPermissions(PermissionGate gate, EvaluateDecision evaluate) {
    DecisionDefinition found = gate.turn().state().resources().decision(evaluate.decisionKey());
    if (found != null && Tenants.same(found.requirements().tenantId(), evaluate.tenantId()))
      gate.need(CommandPermits.EVALUATE_DECISION, found.decision().id());
  }
}
