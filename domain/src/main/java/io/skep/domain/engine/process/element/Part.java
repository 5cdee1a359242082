package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Weight;

/// State that belongs to an element instance, is stored with it and ends with it: a job, a timer,
/// an incident. Kept by a [PartTable].
public abstract class Part extends Row implements Stored {

  public abstract long key();

  @Override
  protected final long weigh() {
    return Weight.PART + weighContent();
  }

  /// The [Weight] of its texts and variables.
  protected abstract long weighContent();

  /// The process definition, element and keys of the element instance that owns this part.
  public abstract Place place();

  /// Updates the place after the owner has moved to another definition or element.
  protected abstract void move(Place place);

  /// Updates the model index of the BPMN event that this part waits for, such as a timer's boundary
  /// event, after a migration.
  protected void move(int event) {
    throw new IllegalStateException("Expected a part that is about an event, but it is " + this);
  }

  /// The key of the element instance that owns this part.
  public long elementInstanceKey() {
    return place().key();
  }
}
