package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.nio.charset.StandardCharsets;

/// What an element instance needs of expressions to take its step, read in its own scope. Each
/// method gives `null` if an expression does not give what is expected: there is an incident then.
public final class Extraction {
  private Extraction() {}

  public static String text(ElementInstance self, Expression expression, Turn turn) {
    // Nearly always it is one: then all instances share the text.
    if (expression instanceof StaticText fixed && fixed.isString()) return fixed.text();
    Evaluation.Value value = value(self, expression, ValueType.STRING, turn);
    return value == null ? null : Json.unquote(value.json());
  }

  /// @return without its fraction
  public static Integer number(ElementInstance self, Expression expression, Turn turn) {
    Evaluation.Value value = value(self, expression, ValueType.NUMBER, turn);
    if (value == null) return null;
    if (!overflows(value.json(), self.definition(), turn)) return Json.intValue(value.json());
    raise(
        self,
        "Expected '%s' to be a number from -2147483648 to 2147483647, but it was '%s'"
            .formatted(expression.text(), new String(value.json(), StandardCharsets.UTF_8)),
        turn);
    return null;
  }

  /// Whether a number must be refused for exceeding 32 bits. Earlier rules keep its lowest bits.
  public static boolean overflows(byte[] number, ProcessDefinition process, Turn turn) {
    if (number.length < 4) return false;
    double value = Double.parseDouble(new String(number, StandardCharsets.UTF_8));
    return (value <= Integer.MIN_VALUE - 1.0 || value >= Integer.MAX_VALUE + 1.0)
        && turn.rulesOf(process.deployed().rules()).has(Feature.STANDARD_EXPRESSIONS);
  }

  /// @return what fits into 32 bits, and has no fraction
  public static Integer wholeNumber(ElementInstance self, Expression expression, Turn turn) {
    Evaluation.Value value = value(self, expression, ValueType.NUMBER, turn);
    if (value == null) return null;
    String number = Json.wholeNumber(value.json());
    if (number != null && number.length() <= 11) {
      long whole = Long.parseLong(number);
      if (whole == (int) whole) return (int) whole;
    }
    raise(
        self,
        "Expected '%s' to be a whole number from -2147483648 to 2147483647, but it was '%s'"
            .formatted(expression.text(), new String(value.json(), StandardCharsets.UTF_8)),
        turn);
    return null;
  }

  public static Boolean condition(ElementInstance self, Expression expression, Turn turn) {
    Evaluation.Value value = value(self, expression, ValueType.BOOLEAN, turn);
    return value == null ? null : value.json()[0] == 't';
  }

  /// A condition that is read in a scope of its own, and knows more than the variables there.
  public static Boolean condition(
      ElementInstance self, long scopeKey, Expression expression, JsonObject more, Turn turn) {
    Evaluation evaluation = turn.evaluator().evaluate(expression, scopeKey, more);
    if (evaluation instanceof Evaluation.Value value && value.type() == ValueType.BOOLEAN)
      return value.json()[0] == 't';
    raise(self, Incidents.describe(expression, evaluation, ValueType.BOOLEAN), turn);
    return null;
  }

  /// Whatever there is, as JSON.
  public static byte[] any(ElementInstance self, Expression expression, Turn turn) {
    Evaluation evaluation = turn.evaluate(expression, self.key());
    if (evaluation instanceof Evaluation.Value value) return value.json();
    raise(self, Incidents.describe(expression, evaluation, ValueType.OBJECT), turn);
    return null;
  }

  /// A list as JSON.
  public static byte[] list(ElementInstance self, Expression expression, Turn turn) {
    Evaluation.Value value = value(self, expression, ValueType.ARRAY, turn);
    return value == null ? null : value.json();
  }

  /// A string, or a whole number as a string.
  public static String correlationKey(ElementInstance self, Expression expression, Turn turn) {
    Evaluation evaluation = turn.evaluate(expression, self.key());
    if (evaluation instanceof Evaluation.Value value) {
      if (value.type() == ValueType.STRING) return Json.unquote(value.json());
      String number = value.type() == ValueType.NUMBER ? Json.integerDigits(value.json()) : null;
      if (number != null) return number;
    }
    ValueType type = Incidents.type(evaluation);
    String problem =
        !turn.replays(Replayed.OWN_INCIDENT_TEXTS) && type != ValueType.NUMBER
            ? Incidents.describe(
                evaluation,
                "Failed to extract the correlation key for '%s': The value must be either a string or a number, but was '%s'."
                    .formatted(expression.text(), type))
            : "Expected the correlation key '%s' to be a string or a whole number, but: %s"
                .formatted(
                    expression.text(),
                    Incidents.describe(expression, evaluation, ValueType.STRING));
    raise(self, problem, turn);
    return null;
  }

  private static Evaluation.Value value(
      ElementInstance self, Expression expression, ValueType expected, Turn turn) {
    Evaluation evaluation = turn.evaluate(expression, self.key());
    if (evaluation instanceof Evaluation.Value value && value.type() == expected) return value;
    raise(self, Incidents.describe(expression, evaluation, expected), turn);
    return null;
  }

  /// Stops the instance, which did not get what it needs.
  public static void raise(ElementInstance self, String problem, Turn turn) {
    Incidents.raise(self, IncidentType.EXTRACT_VALUE_ERROR, problem, turn);
  }
}
