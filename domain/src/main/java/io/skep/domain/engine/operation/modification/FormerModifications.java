package io.skep.domain.engine.operation.modification;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.instance.Children;
import java.util.Set;

/// Predicts the result of a modification's terminations as logic versions 1 to 3 did. Log entries
/// of these versions must keep their behavior.
final class FormerModifications {
  private FormerModifications() {}

  /// Returns how many steps the activations have to wait for the terminations.
  static int steps(Set<Long> ending, Turn turn) {
    int steps = 0;
    for (long key : ending) steps = Math.max(steps, depth(turn.state().elements().get(key), turn));
    return steps;
  }

  /// Returns the nesting depth of the instances below this one.
  private static int depth(ElementInstance instance, Turn turn) {
    int depth = 0;
    for (ElementInstance child : Children.of(instance, turn))
      depth = Math.max(depth, 1 + depth(child, turn));
    return depth;
  }

  /// Whether the process instance survives: an element remains, or is activated in a surviving
  /// scope.
  static boolean stays(
      ModifyProcessInstance command, ElementInstance root, Set<Long> ending, Turn turn) {
    if (!endsWith(root, ending, turn)) return true;
    for (Activation activation : command.activations()) {
      ElementInstance at = Modifications.scopesOf(activation, root, ending, turn).around();
      while (at != null && !ending.contains(at.key())) at = Modifications.scopeOf(at, turn);
      if (at == null) return true;
    }
    return false;
  }

  /// Whether a scope is empty once these instances have ended.
  private static boolean endsWith(ElementInstance scope, Set<Long> ending, Turn turn) {
    if (ending.contains(scope.key())) return true;
    if (!scope.hasChildren() || !scope.hasNoTokens()) return false;
    return Children.of(scope, turn).stream().allMatch(child -> endsWith(child, ending, turn));
  }
}
