package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.juel.JuelRules;
import io.skep.adapter.bpmn.feel.quick.QuickFeel;
import io.skep.domain.expression.Expression;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.camunda.feel.syntaxtree.Addition;
import org.camunda.feel.syntaxtree.ConstDate;
import org.camunda.feel.syntaxtree.ConstDateTime;
import org.camunda.feel.syntaxtree.ConstDayTimeDuration;
import org.camunda.feel.syntaxtree.ConstLocalDateTime;
import org.camunda.feel.syntaxtree.ConstLocalTime;
import org.camunda.feel.syntaxtree.ConstTime;
import org.camunda.feel.syntaxtree.ConstYearMonthDuration;
import org.camunda.feel.syntaxtree.Equal;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.FunctionDefinition;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.GreaterOrEqual;
import org.camunda.feel.syntaxtree.GreaterThan;
import org.camunda.feel.syntaxtree.LessOrEqual;
import org.camunda.feel.syntaxtree.LessThan;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.Subtraction;
import scala.Tuple2;

/// Finds the variables that an expression names: of `order.total` it is `order`. Names that it
/// gives to something itself, as in a `for`, are among them.
public final class VariableNames {
  private static final Set<String> TEMPORAL_FUNCTIONS =
      Set.of("now", "today", "date", "time", "date and time", "duration");

  private VariableNames() {}

  /// Without repetition, in the order of the alphabet.
  public static List<String> of(Expression expression) {
    var names = new TreeSet<String>();
    SyntaxWalk.of(
        expression,
        node -> {
          if (!(node instanceof Ref reference)) return true;
          names.add(reference.names().head());
          return false;
        });
    return List.copyOf(names);
  }

  /// The names that are certainly variables of the process, in the order of the text. It leaves out
  /// names that the expression defines, and those in filters and function bodies.
  public static List<String> readBy(Expression expression) {
    if (expression instanceof QuickFeel quick) return List.of(quick.variable());
    var names = new LinkedHashSet<String>();
    var defined = new HashSet<String>();
    Set<Object> filters = Collections.newSetFromMap(new IdentityHashMap<>());
    SyntaxWalk.of(
        expression,
        node -> {
          if (node instanceof FunctionDefinition || filters.contains(node)) return false;
          if (node instanceof Filter filter) filters.add(filter.filter());
          // An entry of a context, or an iteration variable.
          if (node instanceof Tuple2<?, ?> pair && pair._1() instanceof String name)
            defined.add(name);
          if (node instanceof Ref reference) names.add(reference.names().head());
          return true;
        });
    names.removeAll(defined);
    return List.copyOf(names);
  }

  /// Those of [#readBy] that are compared with a date, time or duration, or are part of a sum with
  /// one. A variable is JSON, so the result is null.
  public static Set<String> usedAsDates(Expression expression) {
    var names = new LinkedHashSet<String>();
    SyntaxWalk.of(
        expression,
        node -> {
          List<Object> operands =
              isSum(node) || isComparison(node) ? SyntaxWalk.parts(node) : List.of();
          if (operands.stream().anyMatch(VariableNames::isTemporal))
            for (Object operand : operands)
              VariablePaths.pathOf(operand).stream().findFirst().ifPresent(names::add);
          // JUEL converts strings.
          return !(node instanceof FunctionInvocation call
              && call.function().equals(JuelRules.FUNCTION));
        });
    if (!names.isEmpty()) names.retainAll(readBy(expression));
    return names;
  }

  private static boolean isTemporal(Object node) {
    Object first = node;
    while (isSum(first)) first = SyntaxWalk.parts(first).getFirst();
    return switch (first) {
      case FunctionInvocation call -> TEMPORAL_FUNCTIONS.contains(call.function());
      case ConstDate _, ConstTime _, ConstLocalTime _, ConstDateTime _, ConstLocalDateTime _ ->
          true;
      case ConstYearMonthDuration _, ConstDayTimeDuration _ -> true;
      default -> false;
    };
  }

  private static boolean isSum(Object node) {
    return node instanceof Addition || node instanceof Subtraction;
  }

  private static boolean isComparison(Object node) {
    return switch (node) {
      case LessThan _, LessOrEqual _, GreaterThan _, GreaterOrEqual _, Equal _ -> true;
      default -> false;
    };
  }
}
