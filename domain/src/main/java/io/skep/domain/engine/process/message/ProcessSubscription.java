package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.Subscription;

/// An element instance's waiting for a message, on its own partition.
public final class ProcessSubscription extends Subscription<ProcessSubscription.Start> {

  ProcessSubscription(long key, Place place, Start start) {
    super(key, place, start);
  }

  @Override
  public int event() {
    return start().event();
  }

  @Override
  protected Start by(int event, Start start) {
    return new Start(event, start.messageName, start.correlationKey, start.interrupting);
  }

  @Override
  protected Start fields(Fields fields, Start start) {
    return new Start(
        fields.integer(1, start.event),
        fields.text(2, start.messageName),
        fields.text(3, start.correlationKey),
        fields.flag(4, start.interrupting));
  }

  /// What is waited for.
  ///
  /// @param event index of the event it belongs to
  /// @param interrupting whether the waiting ends with the first message
  public record Start(int event, String messageName, String correlationKey, boolean interrupting) {}
}
