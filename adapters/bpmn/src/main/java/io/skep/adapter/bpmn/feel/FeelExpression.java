package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.syntax.FeelGrammar;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.MappingStep;
import java.util.List;
import org.camunda.feel.syntaxtree.ParsedExpression;

/// An expression that the FEEL library evaluates.
public record FeelExpression(ParsedExpression syntax) implements ParsedFeel {

  public static FeelExpression parse(String text) throws FeelSyntaxException {
    return new FeelExpression(new ParsedExpression(FeelGrammar.parse(text), text));
  }

  /// An expression that is known to be one.
  public static FeelExpression parsed(String text) {
    try {
      return parse(text);
    } catch (FeelSyntaxException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public Evaluation evaluate(EvaluationContext context) {
    return Evaluator.evaluate(syntax, context);
  }

  @Override
  public List<MappingStep> mappings() {
    return syntax.expression() instanceof Assignments all ? MappingTrace.steps(all) : List.of();
  }
}
