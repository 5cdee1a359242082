package io.skep.domain.engine.process.decision;

import io.skep.domain.engine.process.deployment.DecisionDefinition;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.DecisionOutcome.Decided;
import io.skep.domain.expression.DecisionOutcome.Failed;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.json.Json;
import java.util.ArrayList;
import java.util.List;

/// The result of evaluating a decision.
///
/// @param key the key of the evaluation
/// @param requirements the decision requirements, without the content of their file
/// @param output canonical JSON text; the JSON value `null` if the evaluation failed
/// @param evaluated as in [DecisionOutcome]
/// @param failedDecisionId empty if the evaluation did not fail
/// @param failureMessage human-readable; empty if the evaluation did not fail
@SuppressWarnings("ArrayRecordComponent") // never compared
public record DecisionResult(
    long key,
    DeployedDecision decision,
    DeployedResource requirements,
    byte[] output,
    List<EvaluatedDecision> evaluated,
    String failedDecisionId,
    String failureMessage) {

  static DecisionResult of(long key, DecisionDefinition definition, DecisionOutcome outcome) {
    DeployedDecision decision = definition.decision();
    DeployedResource requirements = definition.requirements().withoutContent();
    return switch (outcome) {
      case Decided(byte[] output, var evaluated) ->
          new DecisionResult(key, decision, requirements, output, evaluated, "", "");
      case Failed(String failedId, String message, var evaluated) ->
          new DecisionResult(
              key,
              decision,
              requirements,
              Json.nullValue(),
              evaluated,
              failedId,
              "Expected to evaluate decision '%s', but %s".formatted(decision.id(), message));
    };
  }

  /// The key of each item of [#evaluated] in the history: the evaluation's key and the decision's
  /// number from 1, as in `2251799813685249-1`. It is empty for a knowledge model, which the
  /// history does not list.
  public List<String> instanceKeys() {
    var keys = new ArrayList<String>();
    int number = 0;
    for (EvaluatedDecision each : evaluated)
      keys.add(requirements.decision(each.id()) == null ? "" : key + "-" + ++number);
    return keys;
  }

  public boolean isFailure() {
    return !failedDecisionId.isEmpty();
  }
}
