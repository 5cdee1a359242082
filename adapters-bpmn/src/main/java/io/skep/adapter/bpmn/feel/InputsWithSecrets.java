package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;

/// Input mappings of which one names a secret.
record InputsWithSecrets(Expression mappings) implements Expression {

  @Override
  public String text() {
    return mappings.text();
  }

  @Override
  public Evaluation evaluate(EvaluationContext context) {
    return mappings.evaluate(context);
  }

  @Override
  public boolean namesSecrets() {
    return true;
  }
}
