package io.skep.domain.engine.process.element;

/// A part that keeps its key and place in fields of its own. Subclasses do not store them.
public abstract class PlacedPart extends Part {
  private final transient long key;
  private transient Place place;

  protected PlacedPart(long key, Place place) {
    this.key = key;
    this.place = place;
  }

  @Override
  public final long key() {
    return key;
  }

  @Override
  public final Place place() {
    return place;
  }

  @Override
  protected final void move(Place to) {
    place = to;
  }
}
