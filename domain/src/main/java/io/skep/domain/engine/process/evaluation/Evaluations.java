package io.skep.domain.engine.process.evaluation;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates expressions for clients.
public final class Evaluations {
  private Evaluations() {}

  public static void process(EvaluationCommand command, Turn turn) {
    switch (command) {
      case EvaluateExpression evaluate -> evaluate(evaluate, turn);
    }
  }

  private static void evaluate(EvaluateExpression command, Turn turn) {
    if (command.scopeKey() != 0 && !hasScope(command, turn)) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to evaluate an expression in the scope with key '%d', but no such process instance or element instance is active"
              .formatted(command.scopeKey()));
      return;
    }
    Expression expression;
    try {
      expression = turn.reader().readExpression(command.expression());
    } catch (IllegalArgumentException e) {
      refuse(command, e.getMessage(), turn);
      return;
    }
    Evaluation evaluation =
        turn.evaluator()
            .evaluateForClient(
                expression,
                command.scopeKey(),
                command.variables(),
                command.tenantId(),
                name -> turn.sender().may(CommandPermits.READ_CLUSTER_VARIABLE, name));
    switch (evaluation) {
      case Evaluation.Value value ->
          turn.answer(
              new Answer.ExpressionEvaluated(value.json(), value.warnings(), secretNames(turn)));
      case Evaluation.Failure failure -> refuse(command, failure.message(), turn);
    }
  }

  private static boolean hasScope(EvaluateExpression command, Turn turn) {
    ElementInstance scope = turn.sender().visible(turn.state().elements().get(command.scopeKey()));
    return scope != null && Tenants.same(scope.definition().tenantId(), command.tenantId());
  }

  private static List<String> secretNames(Turn turn) {
    return turn.evaluator().placedSecrets().stream()
        .flatMap(place -> place.slots().stream())
        .map(SecretSlot::name)
        .distinct()
        .sorted()
        .toList();
  }

  private static void refuse(EvaluateExpression command, @Nullable String why, Turn turn) {
    turn.reject(
        Reason.INVALID_ARGUMENT,
        "Expected to evaluate expression '%s', but: %s".formatted(command.expression(), why));
  }
}
