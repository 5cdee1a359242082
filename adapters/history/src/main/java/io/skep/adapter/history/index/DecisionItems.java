package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.decision.DecisionEvent;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.decision.DecisionRows;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.json.Json;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.value.DecisionDefinitionType;
import io.skep.domain.view.value.DecisionInstanceState;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Indexes decision evaluations: one row for the decision, and one for each required decision.
record DecisionItems(Batch batch) {
  void apply(DecisionEvent event, long timeMs) {
    switch (event) {
      case DecisionEvent.DecisionEvaluated(DecisionResult result, _, Place place) -> {
        int count = 0;
        boolean hasFailed = false;
        int left = result.evaluated().size();
        for (EvaluatedDecision evaluated : result.evaluated()) {
          left--;
          // Business knowledge models are not decisions.
          DeployedDecision decision = result.requirements().decision(evaluated.id());
          if (decision == null) continue;
          // Only the last entry failed: the decision may have succeeded earlier as a requirement.
          hasFailed = left == 0 && evaluated.id().equals(result.failedDecisionId());
          begin(result, decision, hasFailed, ++count, place, timeMs, evaluated);
        }
        if (result.isFailure() && !hasFailed) {
          DeployedDecision failed = result.requirements().decision(result.failedDecisionId());
          begin(
              result,
              failed == null ? result.decision() : failed,
              true,
              ++count,
              place,
              timeMs,
              null);
        }
      }
    }
  }

  /// @param evaluated `null` if only the failure is known
  private void begin(
      DecisionResult result,
      DeployedDecision decision,
      boolean isFailure,
      int index,
      @Nullable Place place,
      long timeMs,
      @Nullable EvaluatedDecision evaluated) {
    Row row = batch.begin(Entity.DECISION_INSTANCE, DecisionRows.of(result.key(), index));
    row.set(DecisionInstanceFields.DECISION_EVALUATION_INSTANCE_KEY, result.key() + "-" + index);
    row.set(DecisionInstanceFields.DECISION_EVALUATION_KEY, result.key());
    row.set(
        DecisionInstanceFields.STATE,
        isFailure ? DecisionInstanceState.FAILED : DecisionInstanceState.EVALUATED);
    row.set(DecisionInstanceFields.EVALUATION_DATE, timeMs);
    if (isFailure) row.set(DecisionInstanceFields.EVALUATION_FAILURE, result.failureMessage());
    row.set(DecisionInstanceFields.DECISION_DEFINITION_ID, decision.id());
    row.set(DecisionInstanceFields.DECISION_DEFINITION_KEY, decision.key());
    row.set(DecisionInstanceFields.DECISION_DEFINITION_NAME, decision.name());
    row.set(DecisionInstanceFields.DECISION_DEFINITION_VERSION, decision.version());
    row.set(DecisionInstanceFields.DECISION_REQUIREMENTS_KEY, result.requirements().key());
    row.set(DecisionInstanceFields.ROOT_DECISION_DEFINITION_KEY, result.decision().key());
    row.set(DecisionInstanceFields.TENANT_ID, result.requirements().tenantId());
    if (place != null) {
      row.set(DecisionInstanceFields.ELEMENT_INSTANCE_KEY, place.key());
      row.set(DecisionInstanceFields.PROCESS_DEFINITION_KEY, place.definition().key());
      row.set(DecisionInstanceFields.PROCESS_INSTANCE_KEY, place.processInstanceKey());
    }
    row.set(
        DecisionInstanceFields.DECISION_DEFINITION_TYPE,
        evaluated == null
            ? DecisionDefinitionType.DECISION_TABLE
            : DecisionDefinitionType.of(evaluated.type()));
    row.set(
        DecisionInstanceFields.RESULT,
        evaluated == null ? "null" : new String(evaluated.output(), UTF_8));
    row.set(DecisionInstanceFields.EVALUATED_INPUTS, evaluated == null ? "[]" : inputs(evaluated));
    row.set(DecisionInstanceFields.MATCHED_RULES, evaluated == null ? "[]" : rules(evaluated));
  }

  private static String inputs(EvaluatedDecision evaluated) {
    return list(
        evaluated.inputs(),
        (input, to) -> {
          member(to, "inputId", input.id());
          member(to, "inputName", input.name());
          member(to, "inputValue", new String(input.value(), UTF_8));
        });
  }

  private static String rules(EvaluatedDecision evaluated) {
    return list(
        evaluated.matchedRules(),
        (rule, to) -> {
          member(to, "ruleId", rule.id());
          to.append(",\"ruleIndex\":").append(rule.index());
          to.append(",\"evaluatedOutputs\":").append(outputs(rule));
        });
  }

  private static String outputs(EvaluatedDecision.MatchedRule rule) {
    return list(
        rule.outputs(),
        (output, to) -> {
          member(to, "outputId", output.id());
          member(to, "outputName", output.name());
          member(to, "outputValue", new String(output.value(), UTF_8));
          // Strict clients reject an output that does not repeat its rule.
          member(to, "ruleId", rule.id());
          to.append(",\"ruleIndex\":").append(rule.index());
        });
  }

  private static <T> String list(List<T> items, BiConsumer<T, StringBuilder> members) {
    var list = new StringBuilder("[");
    for (T item : items) {
      list.append(list.length() > 1 ? ",{" : "{");
      members.accept(item, list);
      list.append('}');
    }
    return list.append(']').toString();
  }

  private static void member(StringBuilder to, String name, String text) {
    if (to.charAt(to.length() - 1) != '{') to.append(',');
    to.append('"').append(name).append("\":");
    Json.appendQuoted(to, text);
  }
}
