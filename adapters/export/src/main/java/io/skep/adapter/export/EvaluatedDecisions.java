package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.EvaluatedDecision.Input;
import io.skep.domain.expression.EvaluatedDecision.MatchedRule;
import io.skep.domain.expression.EvaluatedDecision.Output;
import java.util.List;

/// Maps the decisions that took part in an evaluation to JSON.
final class EvaluatedDecisions {
  private EvaluatedDecisions() {}

  /// The evaluated decisions as a JSON array.
  static String json(DecisionResult result) {
    List<EvaluatedDecision> evaluated = result.evaluated();
    var keys = result.instanceKeys().iterator();
    return JsonLine.list(
        evaluated,
        (each, to) -> {
          write(each, result.requirements().decision(each.id()), keys.next(), to);
          to.text("tenantId", result.requirements().tenantId());
        });
  }

  /// @param deployed `null` for a business knowledge model
  private static void write(
      EvaluatedDecision evaluated, DeployedDecision deployed, String instance, JsonLine to) {
    to.text("decisionId", evaluated.id())
        .text("decisionName", evaluated.name())
        .number("decisionKey", deployed == null ? -1 : deployed.key())
        .number("decisionVersion", deployed == null ? -1 : deployed.version())
        .text("decisionEvaluationInstanceKey", instance)
        .text("decisionType", evaluated.type().name())
        .text("decisionOutput", new String(evaluated.output(), UTF_8))
        .json("evaluatedInputs", JsonLine.list(evaluated.inputs(), EvaluatedDecisions::input))
        .json("matchedRules", JsonLine.list(evaluated.matchedRules(), EvaluatedDecisions::rule));
  }

  private static void input(Input input, JsonLine to) {
    to.text("inputId", input.id())
        .text("inputName", input.name())
        .text("inputValue", new String(input.value(), UTF_8));
  }

  private static void rule(MatchedRule rule, JsonLine to) {
    to.text("ruleId", rule.id())
        .number("ruleIndex", rule.index())
        .json("evaluatedOutputs", JsonLine.list(rule.outputs(), EvaluatedDecisions::output));
  }

  private static void output(Output output, JsonLine to) {
    to.text("outputId", output.id())
        .text("outputName", output.name())
        .text("outputValue", new String(output.value(), UTF_8));
  }
}
