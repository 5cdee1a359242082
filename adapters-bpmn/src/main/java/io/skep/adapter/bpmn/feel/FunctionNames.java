package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.BuiltIns;
import io.skep.adapter.bpmn.feel.function.TurnFunctions;
import io.skep.adapter.bpmn.feel.juel.JuelMethods;
import io.skep.adapter.bpmn.feel.juel.JuelRules;
import io.skep.adapter.bpmn.feel.quick.QuickFeel;
import io.skep.domain.expression.Expression;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.FunctionDefinition;
import org.camunda.feel.syntaxtree.FunctionInvocation;

/// Finds calls of functions that do not exist.
public final class FunctionNames {
  private FunctionNames() {}

  /// The functions that a model's expressions can call without defining them.
  public static Set<String> known() {
    var names = new HashSet<>(BuiltIns.names());
    names.addAll(TurnFunctions.NAMES);
    names.add(JuelRules.FUNCTION);
    return names;
  }

  /// Returns the unknown functions that some expressions call, in the order of their text. Empty if
  /// one of them defines a function, because that can be called by any name.
  public static List<String> unknownIn(List<Expression> expressions) {
    var called = new LinkedHashSet<String>();
    var defined = new HashSet<FunctionDefinition>();
    for (Expression expression : expressions)
      if (!(expression instanceof QuickFeel))
        SyntaxWalk.of(
            expression,
            node -> {
              if (node instanceof FunctionInvocation call) called.add(call.function());
              if (node instanceof FunctionDefinition function) defined.add(function);
              return true;
            });
    if (called.isEmpty() || !defined.isEmpty()) return List.of();
    if (called.contains(JuelRules.FUNCTION)) called.removeAll(JuelMethods.NAMES);
    called.removeAll(known());
    return List.copyOf(called);
  }
}
