package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.AtLeastOne;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstNull$;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstRange;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.InputGreaterOrEqual;
import org.camunda.feel.syntaxtree.InputGreaterThan;
import org.camunda.feel.syntaxtree.InputInRange;
import org.camunda.feel.syntaxtree.InputLessOrEqual;
import org.camunda.feel.syntaxtree.InputLessThan;
import org.camunda.feel.syntaxtree.Not;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import scala.math.BigDecimal$;

/// Finds out whether two rules can match the same inputs.
final class RuleOverlap {
  private static final BigDecimal SLIGHTLY = new BigDecimal("1e-15");

  private RuleOverlap() {}

  /// False if the entries of some column consist of literals, and no input satisfies both.
  static boolean isPossible(Table.Rule one, Table.Rule other, Cells cells)
      throws EvaluationException {
    for (int i = 0; i < one.inputs().size(); i++)
      if (!isPossible(one.inputs().get(i), other.inputs().get(i), cells)) return false;
    return true;
  }

  private static boolean isPossible(InputEntry one, InputEntry other, Cells cells)
      throws EvaluationException {
    List<Exp> parts =
        Stream.of(one, other)
            .flatMap(entry -> Syntax.partsOf(entry.syntax().expression()).stream())
            .toList();
    if (!parts.stream().allMatch(RuleOverlap::isSimple)) return true;
    for (Val input : samplesAround(parts)) {
      Cells column = cells.withInput(input);
      if (one.matches(column, false) && other.matches(column, false)) return true;
    }
    return false;
  }

  private static boolean isSimple(Exp part) {
    return switch (part) {
      case ConstNumber _, ConstString _, ConstBool _, ConstNull$ _, ConstList _ -> true;
      case AtLeastOne _, Not _, UnaryTestExpression _, ArithmeticNegation _ -> true;
      case InputEqualTo _, InputInRange _, ConstRange _ -> true;
      case InputLessThan _, InputLessOrEqual _, InputGreaterThan _, InputGreaterOrEqual _ -> true;
      default -> false;
    };
  }

  /// One value from each range into which the literals among some parts divide all values.
  static List<Val> samplesAround(List<Exp> parts) {
    var samples =
        new ArrayList<Val>(
            List.of(
                ValNull$.MODULE$, new ValBoolean(true), new ValBoolean(false), new ValString("")));
    for (Exp part : parts) {
      if (part instanceof ConstString string) {
        samples.add(new ValString(string.value()));
        samples.add(new ValString(string.value() + '\0'));
      } else if (part instanceof ConstNumber number) {
        BigDecimal value = number.value().bigDecimal();
        for (BigDecimal near : List.of(value, value.add(SLIGHTLY), value.subtract(SLIGHTLY))) {
          samples.add(new ValNumber(BigDecimal$.MODULE$.exact(near)));
          samples.add(new ValNumber(BigDecimal$.MODULE$.exact(near.negate())));
        }
      }
    }
    return samples;
  }
}
