package io.skep.domain.engine.process.compensation;

import io.skep.domain.encoding.Fields;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.Place;

/// A completed activity that can be compensated. Belongs to the scope in which it was completed,
/// and to the event that has it undone from then on.
public final class Compensation extends Part {
  private final transient long key;
  private transient Place place;
  private int event;

  Compensation(long key, Place place, int event) {
    this.key = key;
    this.place = place;
    this.event = event;
  }

  @Override
  public void fields(Fields fields) {
    event = fields.integer(1, event);
  }

  @Override
  public long key() {
    return key;
  }

  @Override
  public Place place() {
    return place;
  }

  @Override
  protected void move(Place to) {
    place = to;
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
