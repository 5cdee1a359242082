package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.Expression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import scala.Product;
import scala.collection.Iterable;
import scala.collection.Iterator;

/// Looks at all parts of an expression, in the order of its text.
public final class SyntaxWalk {
  private SyntaxWalk() {}

  /// @param visitor is given each part, and says whether to look into it
  static void of(Expression expression, Predicate<Object> visitor) {
    if (!(expression instanceof ParsedFeel feel)) return;
    var open = new ArrayDeque<Object>();
    open.push(feel.syntax().expression());
    while (!open.isEmpty()) {
      Object node = open.pop();
      if (!visitor.test(node)) continue;
      for (var part : parts(node).reversed()) open.push(part);
    }
  }

  /// What lies directly within a part of a syntax tree and may have parts of its own.
  public static List<Object> parts(Object node) {
    // Lists are products as well, of a head and a tail.
    Iterator<?> children =
        switch (node) {
          case Iterable<?> items -> items.iterator();
          case Product product -> product.productIterator();
          default -> Iterator.empty();
        };
    var parts = new ArrayList<Object>();
    while (children.hasNext()) {
      Object child = children.next();
      if (child instanceof Product || child instanceof Iterable<?>) parts.add(child);
    }
    return parts;
  }
}
