package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.FunctionParameters;
import org.camunda.feel.syntaxtree.NamedFunctionParameters;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.Ref;

/// Finds what an AI agent has to provide for an expression: the calls of `fromAi` in it.
public final class AiParameters {
  /// The parameters of `fromAi`, of which only the first has to be given.
  public static final List<String> NAMES =
      List.of("value", "description", "type", "schema", "options");

  private AiParameters() {}

  /// How the parameter of `fromAi(toolCall.orderId)` is named.
  public enum Naming {
    /// `toolCall.orderId`. The AI Agent connector takes the prefix off, and fails without it.
    WHOLE_PATH,
    /// `orderId`, for log entries of logic versions 1 to 3.
    LAST_PART
  }

  /// One object for each call, with its `name` and what its further arguments say. In the order of
  /// the text.
  ///
  /// @param constants knows no variables
  public static List<JsonObject> of(
      Expression expression, EvaluationContext constants, Naming naming) {
    var found = new ArrayList<JsonObject>();
    SyntaxWalk.of(
        expression,
        node -> {
          if (!(node instanceof FunctionInvocation call) || !call.function().equals("fromAi"))
            return true;
          var parameter = parameter(call.params(), constants, naming);
          if (parameter != null) found.add(parameter);
          return false;
        });
    return List.copyOf(found);
  }

  /// `null` if it has no name.
  private static JsonObject parameter(
      FunctionParameters arguments, EvaluationContext constants, Naming naming) {
    if (!(argument(arguments, 0) instanceof Ref value)) return null;
    var parameter = new JsonObject.Builder();
    String name = naming == Naming.WHOLE_PATH ? value.names().mkString(".") : value.names().last();
    parameter.append("name", Json.quote(name));
    for (int i = 1; i < NAMES.size(); i++)
      parameter.append(NAMES.get(i), constant(argument(arguments, i), constants));
    return parameter.build();
  }

  private static Exp argument(FunctionParameters arguments, int place) {
    return switch (arguments) {
      case PositionalFunctionParameters given ->
          place < given.params().size() ? given.params().apply(place) : null;
      case NamedFunctionParameters given -> given.params().getOrElse(NAMES.get(place), () -> null);
      default -> null;
    };
  }

  private static byte[] constant(Exp argument, EvaluationContext constants) {
    if (argument == null) return Json.nullValue();
    var expression = new FeelExpression(new ParsedExpression(argument, argument.toString()));
    return expression.evaluate(constants) instanceof Evaluation.Value value
        ? value.json()
        : Json.nullValue();
  }
}
