package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.expression.Expression;
import org.jspecify.annotations.Nullable;

/// Checks the condition of a rollout. A condition that fails at a start raises no incident, so the
/// rollout would run without ever getting an instance.
final class RolloutConditions {
  private RolloutConditions() {}

  /// Returns the error message, or `null` if the condition is acceptable.
  ///
  /// @param condition begins with `=`; empty for none
  static @Nullable String problemOf(String condition, Turn turn) {
    if (condition.isEmpty()) return null;
    Expression expression;
    try {
      expression = turn.reader().readExpression(condition);
    } catch (IllegalArgumentException e) {
      return "The condition is not a valid FEEL expression: " + e.getMessage();
    }
    String reason =
        turn.replays(Replayed.UNCHECKED_ROLLOUT_CONDITIONS) ? null : expression.whyNeverTrue();
    return reason == null ? null : "The condition cannot select instances: %s.".formatted(reason);
  }
}
