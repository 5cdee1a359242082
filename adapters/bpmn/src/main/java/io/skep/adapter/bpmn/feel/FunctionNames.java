package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.BuiltIns;
import io.skep.adapter.bpmn.feel.function.StandardFunctions;
import io.skep.adapter.bpmn.feel.function.TurnFunctions;
import io.skep.adapter.bpmn.feel.juel.JuelMethods;
import io.skep.adapter.bpmn.feel.juel.JuelRules;
import io.skep.adapter.bpmn.feel.quick.QuickFeel;
import io.skep.domain.expression.Expression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.FunctionDefinition;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.NamedFunctionParameters;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.ValFunction;
import scala.jdk.javaapi.CollectionConverters;

/// Finds calls of functions that do not exist, or not with the given parameters.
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
    var calls = new ArrayList<FunctionInvocation>();
    var defined = new HashSet<FunctionDefinition>();
    for (Expression expression : expressions)
      if (!(expression instanceof QuickFeel))
        SyntaxWalk.of(
            expression,
            node -> {
              if (node instanceof FunctionInvocation call) calls.add(call);
              if (node instanceof FunctionDefinition function) defined.add(function);
              return true;
            });
    if (calls.isEmpty() || !defined.isEmpty()) return List.of();
    boolean hasJuel = calls.stream().anyMatch(call -> call.function().equals(JuelRules.FUNCTION));
    return calls.stream()
        .filter(call -> !(hasJuel && JuelMethods.NAMES.contains(call.function())) && !exists(call))
        .map(FunctionInvocation::function)
        .distinct()
        .toList();
  }

  /// The ways to call a function, such as `abs(n)`; empty if it does not exist.
  public static List<String> signatures(String name) {
    if (TurnFunctions.NAMES.contains(name)) return List.of(name + "()");
    return overloads(name).stream()
        .map(function -> function.params().mkString(name + "(", ", ", ")"))
        .distinct()
        .toList();
  }

  /// The library chooses a function by the same rules.
  private static boolean exists(FunctionInvocation call) {
    if (call.function().equals(JuelRules.FUNCTION)) return true;
    if (call.params() instanceof NamedFunctionParameters named)
      return overloads(call.function()).stream()
          .anyMatch(function -> named.params().keySet().subsetOf(function.paramSet()));
    int count = ((PositionalFunctionParameters) call.params()).params().size();
    if (TurnFunctions.NAMES.contains(call.function())) return count == 0;
    return overloads(call.function()).stream()
        .anyMatch(
            function ->
                function.params().size() == count
                    || (function.hasVarArgs() && function.params().size() < count));
  }

  private static List<ValFunction> overloads(String name) {
    return CollectionConverters.asJava(StandardFunctions.named(name));
  }
}
