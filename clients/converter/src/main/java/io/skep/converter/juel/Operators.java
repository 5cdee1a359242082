package io.skep.converter.juel;

import static io.skep.converter.juel.Feel.Type.ANY;
import static io.skep.converter.juel.Feel.Type.BOOLEAN;
import static io.skep.converter.juel.Feel.Type.DOUBLE;
import static io.skep.converter.juel.Feel.Type.MOMENT;
import static io.skep.converter.juel.Feel.Type.NULL;
import static io.skep.converter.juel.Feel.Type.NUMBER;
import static io.skep.converter.juel.Feel.Type.STRING;

import io.skep.converter.juel.Feel.Binding;
import java.util.Locale;
import java.util.Set;

/// The operators of JUEL, with its coercions: null counts as false, 0 or an empty text, where FEEL
/// would give null. A variable is taken to have the type that its operator needs.
final class Operators {
  static final Feel TRUE = Feel.atom("true", BOOLEAN);
  static final Feel FALSE = Feel.atom("false", BOOLEAN);
  static final Feel ZERO = Feel.atom("0", NUMBER);
  static final Feel ONE = Feel.atom("1", NUMBER);
  private static final String NUMERAL = "-?(0|[1-9]\\d*)(\\.\\d+)?";

  private final Set<String> doubts;

  Operators(Set<String> doubts) {
    this.doubts = doubts;
  }

  Feel unary(String operator, Feel operand) {
    return switch (operator) {
      case "!" ->
          operand.type() == ANY
              ? operand.compare("!=", TRUE)
              : Feel.call(BOOLEAN, "not", asBoolean(operand));
      case "-" -> negate(asNumber(operand));
      default -> Feel.call(BOOLEAN, "list contains", Feel.any("[null, \"\", [], {}]"), operand);
    };
  }

  Feel binary(String operator, Feel left, Feel right) {
    return switch (operator) {
      case "&&" -> asBoolean(left).and(asBoolean(right));
      case "||" -> asBoolean(left).or(asBoolean(right));
      case "==" -> equality("=", left, right);
      case "!=" -> equality("!=", left, right);
      case "<", ">", "<=", ">=" -> order(operator, left, right);
      default -> arithmetic(operator, left, right);
    };
  }

  Feel asBoolean(Feel value) {
    return switch (value.type()) {
      case NULL -> FALSE;
      case BOOLEAN, ANY ->
          value.type() == BOOLEAN && !value.isNullable() ? value : value.compare("=", TRUE);
      case STRING -> Feel.call(STRING, "lower case", value).compare("=", Feel.string("true"));
      default -> throw mismatch(value, "a boolean");
    };
  }

  Feel asNumber(Feel value) {
    return switch (value.type()) {
      case NULL -> ZERO;
      case NUMBER, DOUBLE, ANY ->
          value.isNullable()
              ? Feel.call(value.type() == DOUBLE ? DOUBLE : NUMBER, "get or else", value, ZERO)
              : value;
      case STRING -> asNumber(parsed(value));
      default -> throw mismatch(value, "a number");
    };
  }

  Feel asText(Feel value) {
    if (value.type() == NULL) return Feel.string("");
    if (value.type() == DOUBLE)
      doubts.add("Java prints a decimal number as 2.0 or 1.0E7, FEEL as 2 or 10000000");
    if (value.type() == MOMENT) doubts.add("FEEL prints a date in ISO 8601");
    Feel given =
        value.isNullable() ? Feel.call(value.type(), "get or else", value, Feel.string("")) : value;
    return value.type() == STRING ? given : Feel.call(STRING, "string", given);
  }

  /// Variables have dates as texts in ISO 8601.
  Feel asMoment(Feel value) {
    if (value.type() == MOMENT) return value;
    if (value.type() != ANY) throw mismatch(value, "a date");
    return new Feel(
        "date and time(" + value.text() + ")", MOMENT, value.isNullable(), Binding.ATOM);
  }

  private static Feel parsed(Feel text) {
    String literal = text.plainString();
    if (!literal.matches(NUMERAL)) return Feel.call(DOUBLE, "number", text).nullable();
    Feel.Type type = literal.contains(".") ? DOUBLE : NUMBER;
    return new Feel(literal, type, false, literal.startsWith("-") ? Binding.SUM : Binding.ATOM);
  }

  private static Feel negate(Feel number) {
    return new Feel("-" + number.within(Binding.ATOM), number.type(), false, Binding.SUM);
  }

  private Feel equality(String operator, Feel left, Feel right) {
    if (left.type() == NULL || right.type() == NULL) return left.compare(operator, right);
    // In ${approved == 'true'} the variable is a boolean as often as a text.
    if (left.type() == ANY && spellsValue(right))
      return Feel.call(STRING, "string", left).compare(operator, right);
    if (right.type() == ANY && spellsValue(left)) return equality(operator, right, left);
    return comparable(left, right).compare(operator, comparable(right, left));
  }

  private static boolean spellsValue(Feel literal) {
    return literal.plainString().matches("true|false|0|-?[1-9]\\d*");
  }

  private Feel order(String operator, Feel left, Feel right) {
    if (left.type() == BOOLEAN || right.type() == BOOLEAN)
      throw new UntranslatableException("FEEL has no order of booleans");
    if ((left.type() == ANY && right.plainString().matches(NUMERAL))
        || (right.type() == ANY && left.plainString().matches(NUMERAL)))
      doubts.add("it compares with a number in quotes, which in FEEL is a string");
    Feel result = comparable(left, right).compare(operator, comparable(right, left));
    if (right.isNullable()) result = right.compare("!=", Feel.NULL).and(result);
    if (left.isNullable()) result = left.compare("!=", Feel.NULL).and(result);
    // JUEL takes two nulls for equal before it looks for an order.
    boolean mayBothBeNull = left.isNullable() && right.isNullable() && operator.endsWith("=");
    return mayBothBeNull ? left.compare("=", right).or(result) : result;
  }

  private Feel comparable(Feel value, Feel other) {
    if (value.type() == STRING && other.type().isNumber()) return parsed(value);
    if (value.type() == STRING && other.type() == BOOLEAN)
      return value.isNullable()
          ? Feel.choice(value.compare("=", Feel.NULL), Feel.NULL, asBoolean(value))
          : asBoolean(value);
    return other.type() == MOMENT && value.type() != NULL ? asMoment(value) : value;
  }

  private Feel arithmetic(String operator, Feel left, Feel right) {
    if (operator.equals("+") && left.type() == ANY && right.type() == ANY)
      doubts.add(
          "if both operands of + are strings, JUEL adds them as numbers and FEEL concatenates them");
    if (operator.equals("+") && (isWord(left) || isWord(right)))
      throw new UntranslatableException(
          "it adds a string, and + does not concatenate strings in JUEL");
    Feel first = asNumber(left);
    Feel second = asNumber(right);
    boolean isDouble = operator.equals("/") || first.type() == DOUBLE || second.type() == DOUBLE;
    Feel.Type type = isDouble ? DOUBLE : NUMBER;
    if (!operator.equals("%")) return first.calculate(operator, second, type);
    // Java's remainder has the sign of the dividend, FEEL's modulo that of the divisor.
    Feel divisor = second.isWholeLiteral() ? second : Feel.call(type, "abs", second);
    Feel rest = Feel.call(type, "modulo", Feel.call(type, "abs", first), divisor);
    return Feel.choice(first.compare("<", ZERO), negate(rest), rest);
  }

  private static boolean isWord(Feel value) {
    return !value.plainString().isEmpty() && !value.plainString().matches(NUMERAL);
  }

  private static UntranslatableException mismatch(Feel value, String needed) {
    return new UntranslatableException(
        "it uses a %s as %s".formatted(value.type().name().toLowerCase(Locale.ROOT), needed));
  }
}
