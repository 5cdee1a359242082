package io.skep.domain.engine.process.compensation;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;

/// Events of completed activities that can be compensated.
public sealed interface CompensationEvent extends Event {
  /// The place of the element instance that owns the [Compensation].
  Place place();

  /// The index of the activity's compensation boundary event.
  int event();

  /// An activity has completed, in this scope or in a completed sub-process of this scope.
  record CompensationCreated(long key, Place place, int event) implements CompensationEvent {}

  /// The compensation has started.
  ///
  /// @param place the place of the throw event
  record CompensationTriggered(long key, Place place, int event) implements CompensationEvent {}

  /// The activity was compensated.
  record CompensationCompleted(long key, Place place, int event) implements CompensationEvent {}

  /// The activity can no longer be compensated.
  record CompensationDeleted(long key, Place place, int event) implements CompensationEvent {}
}
