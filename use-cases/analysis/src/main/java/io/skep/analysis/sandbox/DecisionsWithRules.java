package io.skep.analysis.sandbox;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluationContext;
import java.util.List;

/// The decisions of a file, which a sandbox deploys with certain rules.
public record DecisionsWithRules(DecisionModel model, ModelRules rules) implements DecisionModel {
  @Override
  public String id() {
    return model.id();
  }

  @Override
  public String name() {
    return model.name();
  }

  @Override
  public String namespace() {
    return model.namespace();
  }

  @Override
  public String objections(ModelRules chosen) {
    return model.objections(chosen);
  }

  @Override
  public List<RuleDifference> ruleDifferences() {
    return model.ruleDifferences();
  }

  @Override
  public List<Decision> decisions() {
    return model.decisions();
  }

  @Override
  public DecisionOutcome evaluate(String decisionId, EvaluationContext context) {
    return model.evaluate(decisionId, context);
  }
}
