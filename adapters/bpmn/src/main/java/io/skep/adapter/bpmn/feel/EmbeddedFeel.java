package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.EngineFunctions;
import io.skep.adapter.bpmn.feel.syntax.FeelGrammar;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.expression.EvaluationContext;
import java.util.function.Supplier;
import org.camunda.feel.context.Context;
import org.camunda.feel.context.FunctionProvider;
import org.camunda.feel.context.VariableProvider;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.valuemapper.ValueMapper;
import scala.Option;
import scala.collection.Iterable;
import scala.collection.immutable.List;
import scala.collection.immutable.Map;

/// FEEL for a language that is made of many expressions, with values and functions of its own
/// between them. One for each evaluation: `now()` and the like give the same in all of its
/// expressions, and on every replica.
public final class EmbeddedFeel {
  private final TurnScope scope;

  public EmbeddedFeel(EvaluationContext context) {
    scope = new TurnScope(context);
  }

  /// An expression that cannot be evaluated. The message is for the person who wrote it.
  public static final class EvaluationException extends Exception {
    private static final long serialVersionUID = 1L;

    private EvaluationException(String message) {
      super(message);
    }
  }

  /// An evaluation that takes more steps, memory or depth than it may. The message says what.
  public static final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private LimitException(String message) {
      super(message);
    }
  }

  /// Parses an expression.
  ///
  /// @param text the expression, whose names are as the grammar wants them
  /// @param shown the expression as its author knows it, for messages
  /// @throws FeelSyntaxException if it cannot be evaluated
  public static ParsedExpression parse(String text, String shown) throws FeelSyntaxException {
    return new ParsedExpression(FeelGrammar.parse(text), shown);
  }

  /// Reads what a cell of a decision table asks of its input.
  ///
  /// @see #parse
  public static ParsedExpression parseUnaryTests(String text, String shown)
      throws FeelSyntaxException {
    return new ParsedExpression(FeelGrammar.parseUnaryTests(text), shown);
  }

  /// What makes FEEL values of others.
  public static ValueMapper values() {
    return Evaluator.VALUES;
  }

  /// The value as canonical JSON text. To be called within [#run].
  public byte[] json(Val value) {
    Budget.current().weigh(value);
    return ValueWriter.write(value, scope.context());
  }

  /// Runs the whole evaluation to its end, maybe from the beginning again. All of its expressions
  /// together may take as much as one of a process.
  ///
  /// @throws LimitException if it takes more
  public <T> T run(Supplier<T> evaluation) {
    try {
      return Evaluator.run(scope, evaluation);
    } catch (Budget.ExceededError e) {
      throw new LimitException(e.getMessage());
    }
  }

  /// A variable of the scope, if there is one.
  public Option<Object> variable(String name) {
    return scope.getVariable(name);
  }

  /// Evaluates an expression.
  ///
  /// @param own values and functions that hide those of the scope, by name
  public Val evaluate(ParsedExpression expression, Map<String, Object> own)
      throws EvaluationException {
    var result = Evaluator.ENGINE.evaluate(expression, new Layer(own, scope));
    if (result.isFailure()) throw new EvaluationException(result.failure().message());
    if (result.hasSuppressedFailures())
      scope.context().warned(expression.text(), () -> Evaluator.warnings(result));
    return (Val) result.result();
  }

  /// Names of the embedding language before those of the scope.
  record Layer(Map<String, Object> own, TurnScope scope)
      implements Context, VariableProvider, FunctionProvider {

    @Override
    public VariableProvider variableProvider() {
      return this;
    }

    @Override
    public FunctionProvider functionProvider() {
      return this;
    }

    @Override
    public Option<Object> getVariable(String name) {
      Option<Object> value = own.get(name);
      return value.isDefined() ? value : scope.getVariable(name);
    }

    @Override
    public List<ValFunction> getFunctions(String name) {
      Option<Object> value = own.get(name);
      return value.isDefined() && value.get() instanceof ValFunction function
          ? EngineFunctions.only(function)
          : scope.functionProvider().getFunctions(name);
    }

    @Override
    public Iterable<String> keys() {
      return own.keys();
    }

    @Override
    public Iterable<String> functionNames() {
      return EngineFunctions.none();
    }
  }
}
