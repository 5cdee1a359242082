package io.skep.domain.engine.process.compensation;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;

/// Events of completed activities that can be compensated.
public sealed interface CompensationEvent extends Event {
  /// Of the instance to which the [Compensation] belongs.
  Place place();

  /// Index of the boundary event that says how it is undone.
  int event();

  /// An activity was completed, in this scope or in a sub-process that has been completed in it.
  record CompensationCreated(long key, Place place, int event) implements CompensationEvent {}

  /// It is being undone.
  ///
  /// @param place of the event that asked for it
  record CompensationTriggered(long key, Place place, int event) implements CompensationEvent {}

  /// It was undone.
  record CompensationCompleted(long key, Place place, int event) implements CompensationEvent {}

  /// It cannot be undone any more.
  record CompensationDeleted(long key, Place place, int event) implements CompensationEvent {}
}
