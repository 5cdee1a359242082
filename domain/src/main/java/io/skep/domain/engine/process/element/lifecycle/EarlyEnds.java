package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;

/// Ends process instances that were created to run up to an element only.
final class EarlyEnds {
  private EarlyEnds() {}

  /// Terminates the process instance if it was to run no further than an element that has ended.
  ///
  /// @return whether it does, and nothing else is to follow
  static boolean follow(ElementInstance ended, Turn turn) {
    long rootKey = ended.processInstanceKey();
    var last = turn.state().elements().detailed().of(rootKey).lastElementIds();
    if (last.isEmpty() || !last.contains(ended.element().id()) || isPart(ended)) return false;
    turn.then(new TerminateElement(rootKey));
    return true;
  }

  /// Whether it is one of several activities, which have the id of the whole.
  private static boolean isPart(ElementInstance ended) {
    return MultiInstances.isIteration(ended);
  }
}
