package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Event;

/// Events of timers that start processes.
public sealed interface StartTimerEvent extends Event {
  StartTimer timer();

  @Override
  default long key() {
    return timer().key();
  }

  record StartTimerCreated(StartTimer timer) implements StartTimerEvent {}

  record StartTimerTriggered(StartTimer timer) implements StartTimerEvent {}

  /// Carries the timer in its new state, as does [StartTimerResumed].
  record StartTimerPaused(StartTimer timer) implements StartTimerEvent {}

  record StartTimerResumed(StartTimer timer) implements StartTimerEvent {}

  /// There is a newer version, this one was deleted, or its date was changed or skipped.
  record StartTimerCanceled(StartTimer timer) implements StartTimerEvent {}
}
