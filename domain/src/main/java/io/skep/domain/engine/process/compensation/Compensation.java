package io.skep.domain.engine.process.compensation;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.PlacedPart;

/// The record that a completed activity can be compensated. It belongs to the scope in which the
/// activity completed, and moves to the throw event that triggers the compensation.
public final class Compensation extends PlacedPart {
  private int event;

  Compensation(long key, Place place, int event) {
    super(key, place);
    this.event = event;
  }

  @Override
  protected long weighContent() {
    return 0;
  }

  @Override
  public void fields(Fields fields) {
    event = fields.integer(1, event);
  }

  @Override
  protected void move(int to) {
    event = to;
  }

  /// The index of the activity's compensation boundary event.
  public int event() {
    return event;
  }
}
