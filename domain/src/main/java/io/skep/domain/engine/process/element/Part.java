package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.kernel.store.Row;

/// State that belongs to an element instance, is stored with it and ends with it: a job, a timer,
/// an incident. Kept by a [PartTable].
public abstract class Part extends Row implements Stored {

  public abstract long key();

  /// Of the element instance that it belongs to.
  public abstract Place place();

  /// The definition or the element of its instance was exchanged.
  protected abstract void move(Place place);

  /// The event that it is about has another index, as its process was exchanged.
  protected void move(int event) {
    throw new IllegalStateException("Expected a part that is about an event, but it is " + this);
  }

  /// The element instance that it belongs to.
  public long elementInstanceKey() {
    return place().key();
  }
}
