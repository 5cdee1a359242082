package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Expression;
import io.skep.domain.expression.VariableRead.Use;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.Addition;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstNull$;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Disjunction;
import org.camunda.feel.syntaxtree.Division;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.InstanceOf;
import org.camunda.feel.syntaxtree.Multiplication;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.Subtraction;
import org.jspecify.annotations.NullMarked;

/// Finds what an expression takes its variables for.
@NullMarked
public final class VariableUses {
  /// One occurrence of a variable; see [io.skep.domain.expression.VariableRead].
  public record Occurrence(List<String> path, Use use, String literal) {}

  private VariableUses() {}

  /// The occurrences of [VariableNames#readBy], in the order of the text.
  ///
  /// @param whole what the value of the whole expression is taken for
  public static List<Occurrence> of(Expression expression, Use whole) {
    Set<String> variables = Set.copyOf(VariableNames.readBy(expression));
    var found = new ArrayList<Occurrence>();
    var parents = new IdentityHashMap<Object, Object>();
    SyntaxWalk.of(
        expression,
        node -> {
          List<String> path = VariablePaths.pathOf(node);
          if (path.isEmpty()) {
            for (Object operand : operandsOf(node)) parents.putIfAbsent(operand, node);
          } else if (variables.contains(path.getFirst())) {
            Object parent = parents.get(node);
            found.add(
                parent == null ? new Occurrence(path, whole, "") : within(parent, node, path));
          }
          return path.isEmpty();
        });
    return found;
  }

  private static List<Object> operandsOf(Object node) {
    return node instanceof FunctionInvocation call
            && call.params() instanceof PositionalFunctionParameters arguments
        ? SyntaxWalk.parts(arguments.params())
        : SyntaxWalk.parts(node);
  }

  private static Occurrence within(Object parent, Object node, List<String> path) {
    if (parent instanceof Comparison comparison) {
      Object other = comparison.x().equals(node) ? comparison.y() : comparison.x();
      return switch (other) {
        case ConstString string -> new Occurrence(path, Use.STRING, string.value());
        case ConstNumber _ -> new Occurrence(path, Use.NUMBER, "");
        case ConstBool _ -> new Occurrence(path, Use.BOOLEAN, "");
        case ConstNull$ _ -> new Occurrence(path, Use.OPTIONAL, "");
        default -> new Occurrence(path, Use.UNKNOWN, "");
      };
    }
    Use use =
        switch (parent) {
          case Multiplication _, Division _, Subtraction _ -> Use.NUMBER;
          case Addition sum when sum.x() instanceof ConstNumber || sum.y() instanceof ConstNumber ->
              Use.NUMBER;
          case Conjunction _, Disjunction _ -> Use.BOOLEAN;
          case InstanceOf _ -> Use.OPTIONAL;
          case FunctionInvocation call ->
              switch (call.function()) {
                case "not" -> Use.BOOLEAN;
                case "get or else", "is defined" -> Use.OPTIONAL;
                default -> Use.UNKNOWN;
              };
          default -> Use.UNKNOWN;
        };
    return new Occurrence(path, use, "");
  }
}
