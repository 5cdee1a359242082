package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.Subscription;
import org.jspecify.annotations.Nullable;

/// An element instance's waiting for a message, on its own partition.
public final class ProcessSubscription extends Subscription<ProcessSubscription.Start> {

  private static final RecordForm<HeldMessage> HELD = RecordForm.of(HeldMessage.class);

  private @Nullable HeldMessage held;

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
  protected long weighContent() {
    // The partition of the correlation key has a subscription with the same texts.
    return Weight.PART + Weight.of(start().messageName()) + Weight.of(start().correlationKey());
  }

  @Override
  protected Start fields(Fields fields, Start start) {
    var read =
        new Start(
            fields.integer(1, start.event),
            fields.text(2, start.messageName),
            fields.text(3, start.correlationKey),
            fields.flag(4, start.interrupting));
    byte[] message = fields.bytes(5, held == null ? null : HELD.toBytes(held));
    if (message != null && held == null) held = HELD.read(new StateReader(message));
    return read;
  }

  /// The message that waits for its turn in a catch-up, `null` if there is none.
  public @Nullable HeldMessage held() {
    return held;
  }

  void hold(@Nullable HeldMessage message) {
    held = message;
  }

  /// What is waited for.
  ///
  /// @param event index of the event it belongs to
  /// @param interrupting whether the waiting ends with the first message
  public record Start(int event, String messageName, String correlationKey, boolean interrupting) {}
}
