package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.decision.Decisions;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.DecisionDefinition;
import io.skep.domain.engine.process.deployment.ReleaseBindings;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// A business rule task that evaluates a deployed DMN decision. A missing or failing decision
/// raises an incident.
///
/// @param decisionId evaluates to a string
/// @param binding selects the decision's version
/// @param versionTag evaluates to the binding's tag; `null` if the binding needs no expression
/// @param resultVariable the variable that receives the result
public record DecisionTask(
    Node node, Expression decisionId, Binding binding, Expression versionTag, String resultVariable)
    implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    String id = Extraction.text(self, decisionId, turn);
    if (id == null) return;
    Binding bound = binding;
    if (versionTag != null) {
      String tag = Extraction.text(self, versionTag, turn);
      if (tag == null) return;
      bound = Binding.taggedWith(tag);
    }
    DecisionDefinition decision = ReleaseBindings.decision(id, bound, self, turn);
    if (decision == null) {
      Incidents.raiseQuoting(
          self,
          IncidentType.CALLED_DECISION_ERROR,
          "Expected to evaluate decision '%s', but no decision found for id '%s'%s"
              .formatted(id, id, bound.describe()),
          versionTag == null ? List.of(decisionId) : List.of(decisionId, versionTag),
          turn);
      return;
    }
    DecisionResult result = Decisions.evaluate(decision, self, turn);
    if (result.isFailure()) {
      Incidents.raise(self, IncidentType.DECISION_EVALUATION_ERROR, result.failureMessage(), turn);
      return;
    }
    if (!VariableSizeLimit.fits(self, resultVariable, result.output(), turn)) return;
    if (!Subscriptions.open(self, turn)) return;
    Elements.activated(self, turn);
    var variables = JsonObject.of(List.of(resultVariable), List.of(result.output()));
    turn.then(new CompleteElement(self.key(), variables));
  }
}
