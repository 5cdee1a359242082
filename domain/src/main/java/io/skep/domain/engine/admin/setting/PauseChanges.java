package io.skep.domain.engine.admin.setting;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.ProcessName;

/// Pauses and resumes processes on partition 1.
final class PauseChanges {
  private PauseChanges() {}

  static void change(ProcessName process, boolean isPaused, Turn turn) {
    Pauses before = Pauses.of(turn.state());
    // A process that was deleted while it was paused can still be resumed.
    if (!before.has(process)) {
      if (turn.state().processes().nextVersion(process.bpmnProcessId(), process.tenantId()) == 1) {
        turn.reject(
            Reason.NOT_FOUND,
            "Expected to %s %s, but none with this ID was deployed"
                .formatted(isPaused ? "pause" : "resume", process.describe()));
        return;
      }
      if (isPaused && before.byProcess().size() >= Pauses.MAX_PROCESSES) {
        turn.reject(
            Reason.INVALID_STATE,
            "Expected at most %d paused processes, but the limit is reached: resume one"
                .formatted(Pauses.MAX_PROCESSES));
        return;
      }
    }
    Pauses next =
        isPaused ? before.with(new Pause(process, turn.nowMs())) : before.without(process);
    ClusterSettings.change(Pauses.SETTING, next, new Answer.Done(-1), turn);
  }
}
