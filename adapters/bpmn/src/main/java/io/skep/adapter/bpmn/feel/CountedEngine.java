package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.EngineFunctions;
import io.skep.domain.expression.EvaluationContext;
import org.camunda.feel.FeelEngine;
import org.camunda.feel.FeelEngine$;
import org.camunda.feel.api.EvaluationFailure;
import org.camunda.feel.api.EvaluationResult;
import org.camunda.feel.api.FailedEvaluationResult;
import org.camunda.feel.api.SuccessfulEvaluationResult;
import org.camunda.feel.context.Context;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFatalError;
import org.camunda.feel.valuemapper.ValueMapper;
import scala.collection.immutable.List;

/// The library's engine with a [CountedInterpreter]. Contexts bring all functions, the built-in
/// ones too. Expressions were checked when they were read.
final class CountedEngine extends FeelEngine {
  private final Scopes scopes;

  /// Makes the scope in which an evaluation begins.
  interface Scopes {
    EvalContext outermost(ValueMapper values, Context names, Warnings warnings);
  }

  CountedEngine(JsonValues values, Scopes scopes) {
    super(
        FeelEngine$.MODULE$.defaultFunctionProvider(),
        values,
        FeelEngine$.MODULE$.defaultConfiguration(),
        FeelEngine$.MODULE$.defaultClock());
    this.scopes = scopes;
  }

  @Override
  @SuppressWarnings("deprecation")
  public EvaluationResult evaluate(ParsedExpression expression, Context context) {
    var warnings = new Warnings();
    try {
      EvalContext turn = scopes.outermost(valueMapper(), context, warnings);
      Val value =
          new CountedInterpreter(
                  turn,
                  Budget.current(),
                  context instanceof TurnScope scope ? scope : null,
                  evaluationOf(context))
              .eval(expression.expression(), turn);
      if (warnings.assertion() != null) {
        return failure(
            "Assertion failure on evaluate the expression '%s': %s"
                .formatted(expression.text(), warnings.assertion()),
            warnings.failures());
      }
      return switch (value) {
        case ValError error -> failure(expression, error.error(), warnings);
        case ValFatalError fatal -> failure(expression, fatal.error(), warnings);
        default ->
            new SuccessfulEvaluationResult(valueMapper().unpackVal(value), warnings.failures());
      };
    } catch (RuntimeException e) {
      // Built-in functions throw for some values.
      return failure(
          "failed to evaluate expression '%s' : %s".formatted(expression.text(), e),
          EngineFunctions.none());
    }
  }

  private static EvaluationContext evaluationOf(Context context) {
    TurnScope scope =
        context instanceof EmbeddedFeel.Layer layer ? layer.scope() : (TurnScope) context;
    return scope.context();
  }

  private static EvaluationResult failure(
      ParsedExpression expression, String cause, Warnings warnings) {
    return failure(
        "failed to evaluate expression '%s': %s".formatted(expression.text(), cause),
        warnings.failures());
  }

  private static EvaluationResult failure(String message, List<EvaluationFailure> warnings) {
    return new FailedEvaluationResult(new FeelEngine.Failure(message), warnings);
  }
}
