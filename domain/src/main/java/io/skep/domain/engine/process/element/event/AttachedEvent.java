package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.model.PassingElement;

/// An event that may occur while an activity or a scope is active: on the edge of it, or at the
/// start of an event sub-process within it.
public sealed interface AttachedEvent extends PassingElement
    permits BoundaryEvent, HandlerStartEvent {

  EventDefinition event();

  /// Whether it ends the activity, or everything else in the scope.
  boolean interrupting();

  /// What is waited for because of it.
  default AwaitedEvent awaited() {
    return new AwaitedEvent(index(), event(), interrupting());
  }
}
