package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Expression;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.camunda.feel.syntaxtree.PathExpression;
import org.camunda.feel.syntaxtree.Ref;
import scala.jdk.javaapi.CollectionConverters;

/// Finds the variables and properties that an expression names.
public final class VariablePaths {
  private VariablePaths() {}

  /// See [Expression#paths].
  static List<List<String>> of(Expression expression) {
    var paths = new LinkedHashSet<List<String>>();
    SyntaxWalk.of(
        expression,
        node -> {
          List<String> path = pathOf(node);
          if (!path.isEmpty()) paths.add(path);
          return path.isEmpty();
        });
    return List.copyOf(paths);
  }

  /// Empty unless the node is a name followed by any number of properties.
  public static List<String> pathOf(Object node) {
    var properties = new ArrayList<String>();
    Object at = node;
    while (at instanceof PathExpression path) {
      properties.add(path.key());
      at = path.path();
    }
    if (!(at instanceof Ref reference)) return List.of();
    var names = new ArrayList<>(CollectionConverters.asJava(reference.names()));
    names.addAll(properties.reversed());
    return List.copyOf(names);
  }
}
