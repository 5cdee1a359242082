package io.skep.domain.expression;

/// Observes the inputs and results of an engine's expressions, for analysis tools that run the
/// engine outside a partition. Brokers use no observer.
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
