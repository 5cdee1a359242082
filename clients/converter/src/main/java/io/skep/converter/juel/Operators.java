package io.skep.converter.juel;

import static io.skep.converter.juel.Feel.Type.BOOLEAN;
import static io.skep.converter.juel.Feel.Type.DOUBLE;
import static io.skep.converter.juel.Feel.Type.JSON;
import static io.skep.converter.juel.Feel.Type.NULL;
import static io.skep.converter.juel.Feel.Type.NUMBER;
import static io.skep.converter.juel.Feel.Type.STRING;

import io.skep.converter.juel.Feel.Binding;
import java.util.Set;

/// The operators of JUEL. They are written within `juel()`, where the engine coerces the operands.
final class Operators {
  static final Feel TRUE = Feel.atom("true", BOOLEAN);
  static final Feel FALSE = Feel.atom("false", BOOLEAN);
  static final Feel ZERO = Feel.atom("0", NUMBER);
  static final Feel ONE = Feel.atom("1", NUMBER);

  private final Set<String> doubts;

  Operators(Set<String> doubts) {
    this.doubts = doubts;
  }

  Feel unary(String operator, Feel operand) {
    return switch (operator) {
      case "!" -> Feel.call(BOOLEAN, "not", operand);
      case "-" ->
          new Feel(
              "-" + operand.within(Binding.ATOM), resultType(operand, operand), false, Binding.SUM);
      default -> Feel.call(BOOLEAN, "empty", operand);
    };
  }

  Feel binary(String operator, Feel left, Feel right) {
    return switch (operator) {
      case "&&" -> left.and(right);
      case "||" -> left.or(right);
      case "==" -> left.compare("=", right);
      case "!=", "<", ">", "<=", ">=" -> left.compare(operator, right);
      case "%" -> Feel.call(resultType(left, right), "modulo", left, right);
      case "/" -> left.calculate(operator, right, DOUBLE);
      default -> {
        if (operator.equals("+") && (isWord(left) || isWord(right)))
          throw new UntranslatableException(
              "it adds a string, and + does not concatenate strings in JUEL");
        yield left.calculate(operator, right, resultType(left, right));
      }
    };
  }

  Feel asText(Feel value) {
    if (value.type() == NULL) return Feel.string("");
    if (value.type().isDate()) doubts.add("FEEL prints a date in ISO 8601");
    if (value.type() == JSON) return Feel.call(STRING, "to json", value);
    return value.type() == STRING && !value.isNullable()
        ? value
        : Feel.call(STRING, "string", value);
  }

  private static Feel.Type resultType(Feel left, Feel right) {
    return left.type() == NUMBER && right.type() == NUMBER ? NUMBER : DOUBLE;
  }

  private static boolean isWord(Feel value) {
    return value.plainString().matches("\\D+");
  }
}
