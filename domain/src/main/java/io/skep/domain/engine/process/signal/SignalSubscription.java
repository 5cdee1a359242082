package io.skep.domain.engine.process.signal;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.Subscription;

/// An element instance's listening for a signal.
public final class SignalSubscription extends Subscription<SignalSubscription.Start> {

  SignalSubscription(long key, Place place, Start start) {
    super(key, place, start);
  }

  @Override
  public int event() {
    return start().event();
  }

  @Override
  protected Start by(int event, Start start) {
    return new Start(event, start.signalName, start.tenantId, start.interrupting);
  }

  @Override
  protected long weighContent() {
    return Weight.of(start().signalName());
  }

  @Override
  protected Start fields(Fields fields, Start start) {
    return new Start(
        fields.integer(1, start.event),
        fields.text(2, start.signalName),
        fields.text(3, start.tenantId),
        fields.flag(4, start.interrupting));
  }

  /// What is listened for.
  ///
  /// @param event index of the event it belongs to
  /// @param interrupting whether the listening ends with the first signal
  public record Start(int event, String signalName, String tenantId, boolean interrupting) {}
}
