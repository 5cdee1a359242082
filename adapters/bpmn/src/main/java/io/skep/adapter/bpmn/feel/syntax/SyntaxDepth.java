package io.skep.adapter.bpmn.feel.syntax;

import io.skep.adapter.bpmn.feel.SyntaxWalk;
import java.util.ArrayDeque;
import org.camunda.feel.syntaxtree.Exp;

/// Measures how deep a syntax tree is, without going down on the stack.
final class SyntaxDepth {
  private record Visit(Object node, int depth) {}

  private SyntaxDepth() {}

  static boolean exceeds(Exp root, int limit) {
    var open = new ArrayDeque<Visit>();
    open.push(new Visit(root, 0));
    while (!open.isEmpty()) {
      var visit = open.pop();
      int depth = visit.node() instanceof Exp ? visit.depth() + 1 : visit.depth();
      if (depth > limit) return true;
      for (var part : SyntaxWalk.parts(visit.node())) open.push(new Visit(part, depth));
    }
    return false;
  }
}
