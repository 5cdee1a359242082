package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.camunda.feel.api.EvaluationResult;
import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;

/// Evaluates syntax trees. Holds no state of an evaluation, so that all partitions share one
/// engine; it is made when the first expression is read, for that takes half a second.
public final class Evaluator {
  public static final JsonValues VALUES = new JsonValues();

  /// Counts what it does on the [Budget] of the thread.
  static final FeelEngineApi ENGINE =
      new FeelEngineApi(new CountedEngine(VALUES, NestedScope::new));

  private Evaluator() {}

  static Evaluation evaluate(ParsedExpression expression, EvaluationContext context) {
    var scope = new TurnScope(context);
    try {
      return run(
          scope,
          () -> {
            EvaluationResult result = ENGINE.evaluate(expression, scope);
            SecretTrail trail = scope.trail();
            return trail == null || result.isFailure()
                ? toEvaluation(expression, result, context)
                : withSecrets(expression, result, trail, context);
          });
    } catch (Budget.ExceededError e) {
      return new Evaluation.Failure(
          "failed to evaluate expression '%s': %s".formatted(expression.text(), e.getMessage()),
          List.of());
    }
  }

  /// Runs an evaluation within one [Budget], of however many expressions it is made. It starts from
  /// the beginning if its thread is interrupted, or has too little stack.
  ///
  /// @throws Budget.ExceededError if it takes too much; the message says of what
  static <T> T run(TurnScope scope, Supplier<T> evaluation) {
    var around = Budget.current();
    var place = around == null ? new LargeEvaluations.Place() : around.place();
    try {
      return run(scope, place, evaluation);
    } finally {
      if (around == null) place.leave();
    }
  }

  private static <T> T run(TurnScope scope, LargeEvaluations.Place place, Supplier<T> evaluation) {
    try {
      return runOnce(scope, new Budget(false, scope.limits(), place), evaluation);
    } catch (StackOverflowError | Budget.ExceededError e) {
      if (!needsStack(e)) throw e;
    }
    scope.restart();
    return DeepStack.call(
        () -> runOnce(scope, new Budget(true, scope.limits(), place), evaluation));
  }

  /// Where a stack overflows depends on the machine; where the count ends does not.
  private static boolean needsStack(Throwable e) {
    return e instanceof StackOverflowError
        || e instanceof Budget.ExceededError exceeded && exceeded.needsStack();
  }

  private static <T> T runOnce(TurnScope scope, Budget budget, Supplier<T> evaluation) {
    boolean interrupted = false;
    boolean abandoned = false;
    var before = budget.begin();
    try {
      while (true) {
        try {
          T result = evaluation.get();
          if (budget.exceeded() != null) throw budget.exceeded();
          return result;
        } catch (Throwable e) {
          // The library gives up when its thread is interrupted. Other replicas were not, and all
          // must agree: try again.
          abandoned = needsStack(e);
          if (!(e instanceof InterruptedException)) throw e;
          interrupted = true;
          budget = new Budget(budget.isDeep(), scope.limits(), budget.place());
          budget.begin();
          scope.restart();
        }
      }
    } finally {
      // Replicas with another stack have not come here: only the run that counts is counted.
      if (!abandoned) scope.worked(Budget.STEPS - budget.stepsLeft());
      Budget.restore(before);
      if (interrupted) Thread.currentThread().interrupt();
    }
  }

  private static Evaluation withSecrets(
      ParsedExpression expression,
      EvaluationResult result,
      SecretTrail trail,
      EvaluationContext context) {
    trail.assigned(List.of(), (Val) result.result());
    if (trail.problem() != null) return new Evaluation.Failure(trail.problem(), warnings(result));
    context.placed(trail.places());
    return toEvaluation(expression, result, context);
  }

  private static Evaluation toEvaluation(
      ParsedExpression expression, EvaluationResult result, EvaluationContext context) {
    var warnings = warnings(result);
    if (result.isFailure()) return new Evaluation.Failure(result.failure().message(), warnings);
    var value = (Val) result.result();
    Budget.current().weigh(value);
    if (expression.expression() instanceof Assignments && value instanceof ValContext variables)
      return new Evaluation.Value(ValueWriter.writeMembers(variables.context(), context), warnings);
    return new Evaluation.Value(
        ValueWriter.type(value), ValueWriter.write(value, context), warnings);
  }

  static List<String> warnings(EvaluationResult result) {
    if (!result.hasSuppressedFailures()) return List.of();
    var warnings = new ArrayList<String>();
    result.getSuppressedFailures().forEach(failure -> warnings.add(failure.toString()));
    return List.copyOf(warnings);
  }
}
