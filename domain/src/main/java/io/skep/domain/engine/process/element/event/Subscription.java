package io.skep.domain.engine.process.element.event;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.condition.ConditionSubscription;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.PlacedPart;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;

/// One thing that an element instance waits for beside its work. Its place is that of the instance
/// that waits, or that has the boundary event.
///
/// @param <S> what exactly, as it was found out when the waiting began
public abstract sealed class Subscription<S> extends PlacedPart
    permits Timer, ProcessSubscription, SignalSubscription, ConditionSubscription {
  private S start;

  protected Subscription(long key, Place place, S start) {
    super(key, place);
    this.start = start;
  }

  @Override
  public final void fields(Fields fields) {
    start = fields(fields, start);
  }

  /// Writes or reads what is waited for.
  protected abstract S fields(Fields fields, S start);

  /// Index of the event that is waited for.
  public abstract int event();

  /// What is waited for, by another event.
  protected abstract S by(int event, S start);

  @Override
  protected final void move(int event) {
    start = by(event, start);
  }

  public final S start() {
    return start;
  }
}
