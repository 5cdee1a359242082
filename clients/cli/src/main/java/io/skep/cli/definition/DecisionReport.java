package io.skep.cli.definition;

import io.skep.api.model.DecisionInstance;
import io.skep.api.model.EvaluatedDecision;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.StringJoiner;

/// Prints an evaluated decision: its result, its inputs and the rules that matched.
final class DecisionReport {
  private DecisionReport() {}

  /// Prints a decision of the history.
  static void of(DecisionInstance decision, Output output) {
    of(
        new EvaluatedDecision(decision.json()),
        decision.result(),
        decision.evaluationFailure(),
        output);
  }

  /// @param failure empty if it has a result
  static void of(EvaluatedDecision decision, String result, String failure, Output output) {
    long version = decision.decisionDefinitionVersion();
    output.say(
        "%s%s: %s",
        Table.whole(decision.decisionDefinitionId()),
        version < 1 ? "" : ", version " + version,
        failure.isEmpty() ? result : "failed");
    output.lines(2, failure);
    for (var input : decision.evaluatedInputs())
      output.say("  input %s", assignment(input.inputName(), input.inputId(), input.inputValue()));
    for (var rule : decision.matchedRules()) {
      var outputs = new StringJoiner(", ");
      for (var each : rule.evaluatedOutputs())
        outputs.add(assignment(each.outputName(), each.outputId(), each.outputValue()));
      output.say("  rule %s: %s", rule.ruleIndex(), outputs);
    }
    boolean isTable = decision.decisionDefinitionType().equals("DECISION_TABLE");
    if (isTable && failure.isEmpty() && decision.matchedRules().isEmpty())
      output.say("  no rule matched");
  }

  private static String assignment(String name, String id, String value) {
    return Table.whole((name.isEmpty() ? id : name) + " = " + value);
  }
}
