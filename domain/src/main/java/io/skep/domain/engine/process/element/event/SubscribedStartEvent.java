package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.model.PassingElement;

/// A message, signal or conditional start event of a process. A deployment opens a start
/// subscription for each, through which the engine finds it.
public sealed interface SubscribedStartEvent extends PassingElement
    permits TriggeredStartEvent, ConditionStartEvent {

  Trigger trigger();

  /// The name of the message or signal; empty for a condition.
  String name();

  /// The kind of event that starts an instance.
  enum Trigger {
    MESSAGE,
    SIGNAL,
    CONDITION
  }
}
