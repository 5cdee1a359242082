package io.skep.domain.expression;

import java.util.List;

/// The outcome of evaluating a decision.
public sealed interface DecisionOutcome {

  /// The evaluated decisions and called knowledge models, in evaluation order. A required decision
  /// precedes its dependent, and is repeated for each decision that requires it.
  List<EvaluatedDecision> evaluated();

  /// The evaluation succeeded.
  ///
  /// @param output the decision's result as canonical JSON text
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Decided(byte[] output, List<EvaluatedDecision> evaluated) implements DecisionOutcome {}

  /// The evaluation failed.
  ///
  /// @param decisionId the decision that failed: the requested decision, or one that it requires
  /// @param message describes the failure, for the person who reads the incident
  record Failed(String decisionId, String message, List<EvaluatedDecision> evaluated)
      implements DecisionOutcome {}
}
