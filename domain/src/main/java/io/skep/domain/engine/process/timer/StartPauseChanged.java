package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Event;

/// The start timers of a process were paused or resumed. The timers that it has follow with events
/// of their own.
public record StartPauseChanged(String bpmnProcessId, String tenantId, boolean isPaused)
    implements Event {
  @Override
  public long key() {
    return -1;
  }
}
