package io.skep.domain.engine.admin.clock;

import io.skep.domain.engine.Event;

/// Events of the engine's clock.
public sealed interface ClockEvent extends Event {

  /// Processes have another time from now on, which may be an earlier one.
  ///
  /// @param key always -1
  record ClockMoved(long key, ClockSetting setting) implements ClockEvent {}
}
