package io.skep.domain.expression;

/// Sees what the expressions of an engine depend on. Brokers have none.
public interface ExpressionObserver {
  /// An expression has read a variable that exists.
  void onVariable(String name);

  /// An expression has read something that another run need not reproduce: a random number, or the
  /// variable `camunda` with its keys and cluster variables.
  void onUnrepeatable();

  /// An expression has read the current time.
  void onClock();

  /// An expression has been evaluated. An exception is handled like a bug in the turn.
  default void onResult(Evaluation result) {}

  /// A decision has been evaluated. An exception is handled like a bug in the turn.
  default void onResult(DecisionOutcome result) {}
}
