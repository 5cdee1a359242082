package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import java.util.List;
import java.util.Map;

/// Input mappings of which one names a secret.
record InputsWithSecrets(Expression inputs) implements Expression {

  @Override
  public String text() {
    return inputs.text();
  }

  @Override
  public Evaluation evaluate(EvaluationContext context) {
    return inputs.evaluate(context);
  }

  @Override
  public boolean namesSecrets() {
    return true;
  }

  @Override
  public List<MappingStep> mappings() {
    return inputs.mappings();
  }

  @Override
  public Map<String, List<String>> variablesByTarget() {
    return inputs.variablesByTarget();
  }
}
