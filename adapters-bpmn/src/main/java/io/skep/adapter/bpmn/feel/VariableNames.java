package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.quick.QuickFeel;
import io.skep.domain.expression.Expression;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.FunctionDefinition;
import org.camunda.feel.syntaxtree.Ref;
import scala.Tuple2;

/// Finds the variables that an expression names: of `order.total` it is `order`. Names that it
/// gives to something itself, as in a `for`, are among them.
public final class VariableNames {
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
}
