package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;

/// A start event of the newest version of a process that waits for a message, a signal or a
/// condition.
///
/// @param startEvent index of the start event
public record StartSubscription(long key, ProcessDefinition definition, int startEvent) {

  public SubscribedStartEvent event() {
    return (SubscribedStartEvent) definition.model().element(startEvent);
  }

  public Trigger trigger() {
    return event().trigger();
  }

  /// Of the message or signal; empty for a condition.
  public String name() {
    return event().name();
  }

  public String bpmnProcessId() {
    return definition.bpmnProcessId();
  }
}
