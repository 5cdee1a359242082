package io.skep.domain.engine.process.condition;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.Subscription;

/// The subscription of an element instance to a condition.
public final class ConditionSubscription extends Subscription<ConditionSubscription.Start> {

  ConditionSubscription(long key, Place place, Start start) {
    super(key, place, start);
  }

  @Override
  public int event() {
    return start().event();
  }

  @Override
  protected Start by(int event, Start start) {
    return new Start(event, start.interrupting);
  }

  @Override
  protected long weighContent() {
    return 0;
  }

  @Override
  protected Start fields(Fields fields, Start start) {
    return new Start(fields.integer(1, start.event), fields.flag(2, start.interrupting));
  }

  /// The conditional event that the subscription waits for.
  ///
  /// @param event the event's index in the model
  /// @param interrupting whether the subscription ends when it is first triggered
  public record Start(int event, boolean interrupting) {}
}
