package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.process.decision.DecisionEvent;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.element.Place;

/// Maps decision events to records.
final class DecisionRecordMapper {
  private DecisionRecordMapper() {}

  static Vocabulary of(DecisionEvent event, RecordContext context) {
    return switch (event) {
      case DecisionEvaluated evaluated ->
          new Vocabulary(
              "DECISION_EVALUATION",
              evaluated.result().isFailure() ? "FAILED" : "EVALUATED",
              to -> evaluation(evaluated, context, to));
    };
  }

  private static void evaluation(DecisionEvaluated evaluated, RecordContext context, JsonLine to) {
    DecisionResult result = evaluated.result();
    to.text("decisionId", result.decision().id())
        .text("decisionName", result.decision().name())
        .number("decisionVersion", result.decision().version())
        .number("decisionKey", result.decision().key())
        .text("decisionRequirementsId", result.requirements().id())
        .number("decisionRequirementsKey", result.requirements().key());
    to.text("decisionOutput", new String(result.output(), UTF_8))
        .text("failedDecisionId", result.failedDecisionId())
        .text("evaluationFailureMessage", result.failureMessage())
        .json("variables", evaluated.variables())
        .json("evaluatedDecisions", EvaluatedDecisions.json(result));
    Place place = evaluated.place();
    to.text("elementId", place == null ? "" : place.element().id())
        .number("elementInstanceKey", place == null ? -1 : place.key())
        .text("bpmnProcessId", place == null ? "" : place.definition().bpmnProcessId())
        .number("processDefinitionKey", place == null ? -1 : place.definition().key())
        .number("processInstanceKey", place == null ? -1 : place.processInstanceKey())
        .text("tenantId", result.requirements().tenantId());
    InstanceRecordMapper.root(context, to);
    if (context != null && !context.details().businessId().isEmpty())
      to.text("businessId", context.details().businessId());
  }
}
