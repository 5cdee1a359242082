package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Event;

/// A change of the [GuardTable]. It makes no exported record.
public sealed interface GuardEvent extends Event {
  long rolloutId();

  @Override
  default long key() {
    return -1;
  }

  /// Adds or replaces a cell of this partition.
  record CellChanged(long rolloutId, GuardCell cell) implements GuardEvent {}

  /// Adds or replaces a watch, and deletes the cells of the periods that it no longer lists.
  record WatchChanged(GuardWatch watch) implements GuardEvent {
    @Override
    public long rolloutId() {
      return watch.rolloutId();
    }
  }

  /// Partition 1 has the latest counts of another partition.
  record SampleReceived(long rolloutId, GuardSample sample) implements GuardEvent {}

  /// The rollout no longer runs.
  record WatchEnded(long rolloutId) implements GuardEvent {}
}
