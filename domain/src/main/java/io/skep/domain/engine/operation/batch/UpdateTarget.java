package io.skep.domain.engine.operation.batch;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.InputMappings;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.expression.Expression;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Where a variable must be set so that the retry of an incident sees it.
///
/// That is the nearest scope that has the variable. The element's own copy from an input mapping
/// such as `=amount` to `amount` does not count, because the retry makes that copy again. A new
/// variable goes into the process instance, or into the multi-instance iteration from whose
/// variables it is computed.
///
/// @param hiddenLocal the element's variables that the expression does not see
/// @param withCurrentInputs whether the retry evaluates the input mappings again. It does not if
///   that is impossible, or would overwrite the new value
record UpdateTarget(
    ElementInstance scope,
    List<String> hiddenLocal,
    boolean readsInnerVariables,
    boolean withCurrentInputs) {

  /// @param self the element instance that has the incident
  /// @param expression `null` for a fixed value
  static UpdateTarget of(
      ElementInstance self, String name, @Nullable Expression expression, Turn turn) {
    State state = turn.state();
    List<String> inputs = InputMappings.repeatableTargets(self, turn);
    boolean isInput = inputs != null && inputs.contains(name);
    List<String> hidden = isInput && isCopied(self, name) ? List.of(name) : List.of();
    Set<String> read = expression == null ? Set.of() : namesIn(expression);

    ElementInstance scope = self;
    ElementInstance iteration = null;
    boolean readsInner = false;
    while (scope.scopeKey() != 0) {
      VariableScope variables = state.variables().get(scope.key());
      List<String> skipped = scope.key() == self.key() ? hidden : List.of();
      if (has(variables, name, skipped)) break;
      readsInner |= read.stream().anyMatch(each -> has(variables, each, skipped));
      if (readsInner && iteration == null && MultiInstances.isIteration(scope)) iteration = scope;
      scope = state.elements().get(scope.scopeKey());
    }
    if (iteration != null && !has(state.variables().get(scope.key()), name, List.of()))
      scope = iteration;
    boolean isOwn = scope.key() == self.key();
    return new UpdateTarget(
        scope, hidden, readsInner && !isOwn, inputs != null && !(isOwn && isInput));
  }

  UpdatedScope updated() {
    return new UpdatedScope(scope.key(), readsInnerVariables);
  }

  /// Whether an input mapping computes a variable from the outer one of the same name.
  private static boolean isCopied(ElementInstance self, String name) {
    Expression mappings = self.element().node().inputs();
    return mappings != null
        && mappings.mappings().stream()
            .filter(step -> step.target().getFirst().equals(name))
            .limit(1)
            .anyMatch(step -> namesIn(step.source()).contains(name));
  }

  private static Set<String> namesIn(Expression expression) {
    return expression.paths().stream().map(List::getFirst).collect(Collectors.toSet());
  }

  private static boolean has(@Nullable VariableScope variables, String name, List<String> skipped) {
    return variables != null && variables.indexOf(name) >= 0 && !skipped.contains(name);
  }
}
