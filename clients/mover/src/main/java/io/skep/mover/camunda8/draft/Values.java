package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.source.Evaluator;
import java.util.Map;
import java.util.regex.Pattern;

/// Reads the values of variables, which both sources provide as JSON texts.
public final class Values {
  /// The placeholder that a Skep source returns for personal data.
  private static final String MASK = "[masked]";

  private static final ObjectReader WHOLE =
      Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final Pattern NAME = Pattern.compile("=\\s*([A-Za-z_]\\w*)\\s*");

  private Values() {}

  /// Reads the value of a variable or a field.
  ///
  /// @throws ClientException if it is no JSON
  public static JsonNode parse(String name, String text) {
    try {
      JsonNode value = WHOLE.readTree(text);
      if (!value.isMissingNode()) return value;
    } catch (JacksonException _) {
      // Its message would show the value.
    }
    throw new ClientException(
        "Expected JSON as the value of '%s', but it is truncated or invalid".formatted(name));
  }

  /// @throws ClientException if one is no JSON, or is masked
  static ObjectNode object(Map<String, String> variables) {
    ObjectNode all = Json.object();
    variables.forEach((name, text) -> all.set(name, parse(name, text)));
    return unmasked(all);
  }

  /// Returns the same variables.
  ///
  /// @throws ClientException if one of the variables is masked
  public static <T extends JsonNode> T unmasked(T variables) {
    for (var each : variables.properties())
      if (MASK.equals(each.getValue().textValue()))
        throw new ClientException(
            "Expected the value of variable '%s', but the source masks it as personal data. Read the source with the permission REVEAL"
                .formatted(each.getKey()));
    return variables;
  }

  /// The value of an attribute of the model, which is a text or an expression. The cluster is not
  /// asked for one that only names a variable.
  ///
  /// @throws ClientException if it cannot be evaluated
  static JsonNode evaluate(
      String expression, Map<String, String> variables, String tenantId, Evaluator evaluator) {
    if (!expression.startsWith("=")) return TextNode.valueOf(expression);
    ObjectNode known = object(variables);
    var name = NAME.matcher(expression);
    if (name.matches() && known.has(name.group(1))) return known.get(name.group(1));
    JsonNode value = evaluator.evaluate(expression, known, tenantId);
    return value.isMissingNode() ? NullNode.getInstance() : value;
  }
}
