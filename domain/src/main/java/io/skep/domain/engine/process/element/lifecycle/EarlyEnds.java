package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;

/// Terminates process instances that were created with the instruction to stop after an element.
final class EarlyEnds {
  private EarlyEnds() {}

  /// Terminates the process instance if the element that has ended is one of its last elements.
  ///
  /// @return whether the instance is terminated, in which case nothing else may follow
  static boolean follow(ElementInstance ended, Turn turn) {
    long rootKey = ended.processInstanceKey();
    var last = turn.state().elements().detailed().of(rootKey).lastElementIds();
    if (last.isEmpty() || !last.contains(ended.element().id()) || isPart(ended)) return false;
    turn.then(new TerminateElement(rootKey));
    return true;
  }

  /// Whether the instance is a single iteration, which has the same ID as its multi-instance body.
  private static boolean isPart(ElementInstance ended) {
    return MultiInstances.isIteration(ended);
  }
}
