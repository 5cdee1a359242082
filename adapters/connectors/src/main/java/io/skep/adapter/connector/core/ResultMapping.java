package io.skep.adapter.connector.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.expression.HostFunction;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// Makes variables of a connector's result.
///
/// @param resultVariable gets the whole result; blank for none
/// @param resultExpression FEEL that gives a context of variables; blank for none
public record ResultMapping(String resultVariable, String resultExpression) {

  /// The variables. The expression sees the result as `response`, and its members by themselves.
  ///
  /// @param functions in addition to those of FEEL, such as [ConnectorFunctions]
  /// @throws InputException if the expression fails, or gives neither a context nor null
  public ObjectNode variables(
      JsonNode result, JsonFeel feel, Function<String, List<HostFunction>> functions) {
    ObjectNode variables = Trees.object();
    if (!resultVariable.isBlank()) variables.set(resultVariable, result);
    if (resultExpression.isBlank()) return variables;
    JsonNode mapped = feel.evaluate(resultExpression, scopeOf(result), functions);
    if (mapped instanceof ObjectNode context) return variables.setAll(context);
    if (mapped.isNull()) return variables;
    throw new InputException(
        "Expected the result expression to give a context such as {name: response.body}, but it"
            + " gives a value of type "
            + mapped.getNodeType().name().toLowerCase(Locale.ROOT));
  }

  /// A new object with the members of a result, and all of it as `response`.
  public static ObjectNode scopeOf(JsonNode result) {
    ObjectNode scope = Trees.object().set("response", result);
    return result instanceof ObjectNode members ? scope.setAll(members) : scope;
  }
}
