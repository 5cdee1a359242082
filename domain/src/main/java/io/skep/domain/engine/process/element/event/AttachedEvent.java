package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.model.PassingElement;

/// An event that may occur while an activity or a scope is active: a boundary event, or the start
/// event of an event sub-process.
public sealed interface AttachedEvent extends PassingElement
    permits BoundaryEvent, HandlerStartEvent {

  EventDefinition event();

  /// Whether it ends the activity, or everything else in the scope.
  boolean interrupting();

  /// The description from which the event's subscription is opened.
  default AwaitedEvent awaited() {
    return new AwaitedEvent(index(), event(), interrupting());
  }
}
