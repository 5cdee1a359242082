package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.model.Node;

/// A conditional start event of a process. It starts an instance when a client requests an
/// evaluation and its condition is true.
public record ConditionStartEvent(Node node, ConditionDefinition condition)
    implements SubscribedStartEvent {

  @Override
  public Trigger trigger() {
    return Trigger.CONDITION;
  }

  @Override
  public String name() {
    return "";
  }
}
