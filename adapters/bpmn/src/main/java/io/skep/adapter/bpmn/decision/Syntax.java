package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.SyntaxWalk;
import io.skep.adapter.bpmn.feel.VariablePaths;
import java.util.ArrayList;
import java.util.List;
import org.camunda.feel.syntaxtree.AtLeastOne;
import org.camunda.feel.syntaxtree.Exp;
import scala.collection.Iterable;
import scala.collection.mutable.ListBuffer;

/// Reads the syntax trees and collections of the libraries.
final class Syntax {
  private Syntax() {}

  /// An expression and all expressions within it.
  static List<Exp> partsOf(Exp expression) {
    var nodes = new ArrayList<Object>(List.of(expression));
    for (int i = 0; i < nodes.size(); i++) nodes.addAll(SyntaxWalk.parts(nodes.get(i)));
    return nodes.stream().filter(Exp.class::isInstance).map(Exp.class::cast).toList();
  }

  /// Empty unless the expression is a name followed by any number of properties.
  static List<String> pathOf(Exp expression) {
    return VariablePaths.pathOf(expression);
  }

  /// The comma-separated items of unary tests.
  static List<Exp> testsOf(Exp tests) {
    return tests instanceof AtLeastOne list ? toJava(list.xs()) : List.of(tests);
  }

  static <T> List<T> toJava(Iterable<T> items) {
    var list = new ArrayList<T>();
    items.iterator().foreach(list::add);
    return list;
  }

  static <T> scala.collection.immutable.List<T> toScala(List<T> items) {
    var list = new ListBuffer<T>();
    for (T item : items) list.addOne(item);
    return list.toList();
  }
}
