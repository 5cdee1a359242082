package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.compensation.Compensations;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;

/// An intermediate or end event that compensates completed activities. The handlers run as its
/// children, so it completes when all of them have completed, and terminating it terminates them.
///
/// @param activity the index of the only activity to compensate, or [#ALL]
public record CompensationThrowEvent(Node node, int activity) implements Element {
  /// Stands for all completed activities.
  public static final int ALL = -1;

  @Override
  public void enter(ElementInstance self, Turn turn) {
    Elements.activated(self, turn);
    if (!Compensations.trigger(self, activity, turn))
      turn.then(new CompleteElement(self.key(), Turn.nothing()));
  }
}
