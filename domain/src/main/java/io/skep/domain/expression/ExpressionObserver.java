package io.skep.domain.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Observes the inputs and results of an engine's expressions, and replaces the inputs that a past
/// run must get again. It is for analysis tools that run the engine outside a partition. Brokers
/// use no observer. An exception is handled like a bug in the turn.
public interface ExpressionObserver {
  /// An expression has asked for a variable.
  ///
  /// @param value JSON; `null` if there is no such variable
  default void onVariable(String name, byte @Nullable [] value) {}

  /// Returns the random number that an expression gets in place of the one that the engine drew.
  default long random(long drawn) {
    return drawn;
  }

  /// Returns the key that expressions see in place of the key of a process instance.
  default long shownKey(long processInstanceKey) {
    return processInstanceKey;
  }

  /// Returns the key of the process version that a call activity starts, in place of the one that
  /// its binding selects.
  default long calledProcess(String processId, long definitionKey) {
    return definitionKey;
  }

  /// The same for the decision of a business rule task.
  default long calledDecision(String decisionId, long decisionKey) {
    return decisionKey;
  }

  /// An expression has been evaluated in a scope.
  default void onResult(Expression expression, long scopeKey, Evaluation result) {}

  /// An expression of the decision that is being evaluated has met problems that did not stop it.
  default void onWarnings(String expression, List<String> warnings) {}

  /// A decision has been evaluated.
  default void onResult(DecisionOutcome result) {}
}
