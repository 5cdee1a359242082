package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementEvent.EventTriggered;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;

/// A link throw event, which moves the token to the matching catch event in the same scope.
///
/// @param target the index of the catch event among the elements of the process model
public record LinkThrowEvent(Node node, int target) implements Element {

  @Override
  public boolean isLeftByEvents() {
    return true;
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    Elements.activated(self, turn);
    turn.append(new EventTriggered(self.key(), target, true, Turn.nothing()));
    turn.then(new CompleteElement(self.key(), Turn.nothing()));
  }
}
