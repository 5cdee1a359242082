package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.EndEvent;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.TerminateEndEvent;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.task.PassThrough;

/// An element that completes as soon as it is entered.
public sealed interface PassingElement extends Element
    permits StartEvent,
        SubscribedStartEvent,
        TimerStartEvent,
        EndEvent,
        AttachedEvent,
        TerminateEndEvent,
        PassThrough {

  @Override
  default void enter(ElementInstance self, Turn turn) {
    Elements.activated(self, turn);
    turn.then(new CompleteElement(self.key(), Turn.nothing()));
  }
}
