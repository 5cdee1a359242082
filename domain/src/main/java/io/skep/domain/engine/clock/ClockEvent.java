package io.skep.domain.engine.clock;

import io.skep.domain.engine.Event;

/// What has become of time.
public sealed interface ClockEvent extends Event {

  /// Processes have another time from now on, which may be an earlier one.
  ///
  /// @param key always -1
  record ClockMoved(long key, ClockSetting setting) implements ClockEvent {}
}
