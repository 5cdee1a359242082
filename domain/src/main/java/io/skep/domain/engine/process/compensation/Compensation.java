package io.skep.domain.engine.process.compensation;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.PlacedPart;

/// A completed activity that can be compensated. Belongs to the scope in which it was completed,
/// and to the event that has it undone from then on.
public final class Compensation extends PlacedPart {
  private int event;

  Compensation(long key, Place place, int event) {
    super(key, place);
    this.event = event;
  }

  @Override
  public void fields(Fields fields) {
    event = fields.integer(1, event);
  }

  @Override
  protected void move(int to) {
    event = to;
  }

  /// Index of the boundary event that says how it is undone.
  public int event() {
    return event;
  }
}
