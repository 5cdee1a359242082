package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.model.PassingElement;

/// A start event of a process that is found by what it waits for when that happens.
public sealed interface SubscribedStartEvent extends PassingElement
    permits TriggeredStartEvent, ConditionStartEvent {

  Trigger trigger();

  /// Of the message or signal; empty for a condition.
  String name();

  /// What makes an instance.
  enum Trigger {
    MESSAGE,
    SIGNAL,
    CONDITION
  }
}
