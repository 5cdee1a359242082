package io.skep.domain.engine.admin.clock;

import io.skep.domain.engine.Event;

/// Events of the engine's clock.
public sealed interface ClockEvent extends Event {

  /// The engine's clock has a new setting, which may move the time backward.
  ///
  /// @param key always -1
  record ClockMoved(long key, ClockSetting setting) implements ClockEvent {}
}
