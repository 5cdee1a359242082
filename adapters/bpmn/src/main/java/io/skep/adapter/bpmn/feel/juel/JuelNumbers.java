package io.skep.adapter.bpmn.feel.juel;

import java.math.BigDecimal;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;

/// The arithmetic of the Unified Expression Language 2.2, section 1.7. A number with a decimal
/// point is a Java `double`, and any other number is a `long`. Null and the empty string are 0.
final class JuelNumbers {
  private JuelNumbers() {}

  /// @param operator one of `+ - * / %`
  static Val calculate(char operator, Val x, Val y) {
    if (x instanceof ValNull$ && y instanceof ValNull$) return of(0);
    if (operator == '/' || readsAsDouble(x) || readsAsDouble(y)) {
      double a = toDouble(x);
      double b = toDouble(y);
      if (b == 0 && (operator == '/' || operator == '%')) throw divisionByZero();
      return ofDouble(
          switch (operator) {
            case '+' -> a + b;
            case '-' -> a - b;
            case '*' -> a * b;
            case '/' -> a / b;
            default -> a % b;
          });
    }
    long a = toLong(x);
    long b = toLong(y);
    if (b == 0 && operator == '%') throw divisionByZero();
    return of(
        switch (operator) {
          case '+' -> a + b;
          case '-' -> a - b;
          case '*' -> a * b;
          default -> a % b;
        });
  }

  /// Compares two values of which at least one is a number. That one decides how a string is read.
  static int compare(Val x, Val y) {
    return isDouble(x) || isDouble(y)
        ? Double.compare(toDouble(x), toDouble(y))
        : Long.compare(toLong(x), toLong(y));
  }

  static boolean isDouble(Val value) {
    if (!(value instanceof ValNumber number)) return false;
    BigDecimal digits = number.value().bigDecimal();
    return digits.scale() != 0 || digits.unscaledValue().bitLength() >= Long.SIZE;
  }

  static long toLong(Val value) {
    try {
      return switch (value) {
        case ValNull$ _ -> 0;
        case ValNumber number ->
            isDouble(number) ? (long) toDouble(number) : number.value().toLong();
        case ValString text -> text.value().isEmpty() ? 0 : Long.parseLong(text.value());
        default -> throw JuelFailure.expected("a number", value);
      };
    } catch (NumberFormatException _) {
      throw JuelFailure.expected("a whole number", value);
    }
  }

  static double toDouble(Val value) {
    try {
      return switch (value) {
        case ValNull$ _ -> 0;
        case ValNumber number -> number.value().toDouble();
        case ValString text -> text.value().isEmpty() ? 0 : Double.parseDouble(text.value());
        default -> throw JuelFailure.expected("a number", value);
      };
    } catch (NumberFormatException _) {
      throw JuelFailure.expected("a number", value);
    }
  }

  static String toText(ValNumber number) {
    return isDouble(number) ? Double.toString(toDouble(number)) : Long.toString(toLong(number));
  }

  static Val of(long value) {
    return new ValNumber(new scala.math.BigDecimal(BigDecimal.valueOf(value)));
  }

  static Val ofDouble(double value) {
    if (!Double.isFinite(value))
      throw new JuelFailure("Expected a finite number, but the result is " + value);
    BigDecimal digits = BigDecimal.valueOf(value);
    return new ValNumber(new scala.math.BigDecimal(digits.setScale(Math.max(1, digits.scale()))));
  }

  private static boolean readsAsDouble(Val value) {
    return value instanceof ValString text
        ? text.value().chars().anyMatch(c -> c == '.' || c == 'e' || c == 'E')
        : isDouble(value);
  }

  private static JuelFailure divisionByZero() {
    return new JuelFailure("Expected a divisor other than 0");
  }
}
