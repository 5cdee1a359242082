package io.skep.cli.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.util.StringJoiner;

/// Prints an evaluated decision: its result, its inputs and the rules that matched.
final class DecisionReport {
  private DecisionReport() {}

  /// @param decision of an evaluation's answer, or of the history
  static void of(JsonNode decision, Output output) {
    String failure = Output.text(decision, "evaluationFailure");
    long version = decision.path("decisionDefinitionVersion").asLong();
    output.say(
        "%s%s: %s",
        Table.whole(Output.text(decision, "decisionDefinitionId")),
        version < 1 ? "" : ", version " + version,
        failure.isEmpty()
            ? Output.text(decision, decision.has("output") ? "output" : "result")
            : "failed");
    output.lines(2, failure);
    for (JsonNode input : decision.path("evaluatedInputs"))
      output.say("  input %s", assignment(input, "input"));
    for (JsonNode rule : decision.path("matchedRules")) {
      var outputs = new StringJoiner(", ");
      for (JsonNode each : rule.path("evaluatedOutputs")) outputs.add(assignment(each, "output"));
      output.say("  rule %s: %s", Output.text(rule, "ruleIndex"), outputs);
    }
    boolean isTable = Output.text(decision, "decisionDefinitionType").equals("DECISION_TABLE");
    if (isTable && failure.isEmpty() && decision.path("matchedRules").isEmpty())
      output.say("  no rule matched");
  }

  private static String assignment(JsonNode item, String kind) {
    String name = Output.text(item, kind + "Name");
    return Table.whole(
        (name.isEmpty() ? Output.text(item, kind + "Id") : name)
            + " = "
            + Output.text(item, kind + "Value"));
  }
}
