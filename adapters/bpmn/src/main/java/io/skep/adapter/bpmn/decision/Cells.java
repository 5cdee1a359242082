package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import org.camunda.feel.FeelEngine;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import scala.collection.immutable.Map;

/// Evaluates the cells of a decision table.
///
/// @param variables those of the model, which hide those of the scope
record Cells(EmbeddedFeel feel, Map<String, Object> variables) {
  /// The variable from which unary tests take their input.
  static final String INPUT = FeelEngine.UnaryTests$.MODULE$.defaultInputVariable();

  /// The cells of a column whose input has this value.
  @SuppressWarnings("unchecked")
  Cells withInput(Val input) {
    return new Cells(feel, (Map<String, Object>) (Object) variables.updated(INPUT, input));
  }

  Val evaluate(ParsedExpression expression) throws EvaluationException {
    return feel.evaluate(expression, variables);
  }

  /// @param text names the expression in a failure
  Val evaluate(Exp expression, String text) throws EvaluationException {
    return evaluate(new ParsedExpression(expression, text));
  }

  static boolean isTrue(Val value) {
    return value instanceof ValBoolean bool && bool.value();
  }
}
