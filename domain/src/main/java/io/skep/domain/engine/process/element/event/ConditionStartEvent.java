package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.model.Node;

/// The start event of a process that makes an instance of it when a client asks for conditions to
/// be evaluated and this one is true.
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
