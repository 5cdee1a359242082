package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Finds the compensation handler in which a modification is to activate an element. A handler runs
/// in the event that has thrown the compensation, not in the scope in which it is drawn.
final class RunningHandlers {
  private RunningHandlers() {}

  /// The innermost compensation handler that is or contains the element, -1 if there is none.
  static int around(int element, ProcessModel model) {
    int at = element;
    while (at >= 0 && !model.isCompensationHandler(at)) at = model.element(at).node().scope();
    return at;
  }

  /// The candidate scopes for an activation: the running instances of the handler if it contains
  /// the element, else the throw events in which the same modification terminates the handler.
  ///
  /// @param scope the instance below which to search
  /// @param ending the keys of the instances that are about to end
  /// @return an empty list if the handler is not running
  static List<ElementInstance> places(
      ElementInstance scope, int handler, int element, Set<Long> ending, Turn turn) {
    var running = new ArrayList<ElementInstance>();
    find(scope, handler, ending, running, turn);
    List<ElementInstance> staying =
        running.stream().filter(each -> !ending.contains(each.key())).toList();
    if (element != handler && !staying.isEmpty()) return staying;
    return running.stream()
        .filter(each -> ending.contains(each.key()))
        .map(ElementInstance::scopeKey)
        .distinct()
        .map(turn.state().elements()::get)
        .toList();
  }

  private static void find(
      ElementInstance scope,
      int handler,
      Set<Long> ending,
      List<ElementInstance> found,
      Turn turn) {
    for (ElementInstance child : Children.of(scope, turn)) {
      if (child.isTerminating()) continue;
      if (child.element().index() == handler && scope.element() instanceof CompensationThrowEvent)
        found.add(child);
      else if (!ending.contains(child.key())) find(child, handler, ending, found, turn);
    }
  }
}
