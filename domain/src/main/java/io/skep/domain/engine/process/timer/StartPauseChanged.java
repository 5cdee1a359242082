package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Event;

/// The start timers of a process were paused or resumed. Each existing timer gets its own event.
public record StartPauseChanged(String bpmnProcessId, String tenantId, boolean isPaused)
    implements Event {
  @Override
  public long key() {
    return -1;
  }
}
