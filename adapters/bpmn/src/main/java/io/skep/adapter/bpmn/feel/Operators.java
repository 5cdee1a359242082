package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.CodePoints;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.Equal;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.GreaterOrEqual;
import org.camunda.feel.syntaxtree.GreaterThan;
import org.camunda.feel.syntaxtree.LessOrEqual;
import org.camunda.feel.syntaxtree.LessThan;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import scala.math.BigDecimal$;

/// What operators give for the most frequent operands, numbers and strings, and where the library's
/// result depends on the processor.
final class Operators {
  private static final Val TRUE = new ValBoolean(true);
  private static final Val FALSE = new ValBoolean(false);

  private Operators() {}

  /// `null` for other operands.
  ///
  /// @param byCodePoints whether strings are ordered by code points instead of UTF-16 units
  static Val compare(Comparison comparison, Val x, Val y, boolean byCodePoints) {
    int order;
    if (x instanceof ValNumber a && y instanceof ValNumber b) order = a.value().compare(b.value());
    else if (x instanceof ValString a && y instanceof ValString b)
      order =
          byCodePoints && !(comparison instanceof Equal)
              ? CodePoints.compare(a.value(), b.value())
              : a.value().compareTo(b.value());
    else return null;
    return holds(comparison, order) ? TRUE : FALSE;
  }

  private static boolean holds(Comparison comparison, int order) {
    if (comparison instanceof Equal) return order == 0;
    if (comparison instanceof LessThan) return order < 0;
    if (comparison instanceof LessOrEqual) return order <= 0;
    if (comparison instanceof GreaterThan) return order > 0;
    if (comparison instanceof GreaterOrEqual) return order >= 0;
    throw unknown(comparison);
  }

  /// The same comparison of other operands.
  static Comparison with(Comparison comparison, Exp x, Exp y) {
    return switch (comparison) {
      case Equal _ -> new Equal(x, y);
      case LessThan _ -> new LessThan(x, y);
      case LessOrEqual _ -> new LessOrEqual(x, y);
      case GreaterThan _ -> new GreaterThan(x, y);
      case GreaterOrEqual _ -> new GreaterOrEqual(x, y);
      default -> throw unknown(comparison);
    };
  }

  /// `x ** y` as every processor rounds it, `null` if `y` is a whole number or one of them is none.
  static Val fractionalPower(Val x, Val y) {
    if (!(x instanceof ValNumber base && y instanceof ValNumber exponent)) return null;
    if (exponent.value().isWhole()) return null;
    double power = StrictMath.pow(base.value().toDouble(), exponent.value().toDouble());
    return new ValNumber(BigDecimal$.MODULE$.double2bigDecimal(power));
  }

  private static IllegalArgumentException unknown(Comparison comparison) {
    return new IllegalArgumentException("Expected a known comparison, but got " + comparison);
  }
}
