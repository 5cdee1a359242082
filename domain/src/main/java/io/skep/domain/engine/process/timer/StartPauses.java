package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerCanceled;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerPaused;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerResumed;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import java.util.List;

/// Pauses and resumes start timers. A pause belongs to the process id, so it outlasts deployments
/// and deletions of versions.
final class StartPauses {
  /// How many processes may be paused: each checkpoint writes them all.
  static final int MOST = 10_000;

  /// The maximum length of a process ID that is not deployed, in characters.
  private static final int LONGEST_ID = 256;

  private StartPauses() {}

  static void pause(PauseStartTimers command, Turn turn) {
    String id = command.bpmnProcessId();
    String tenantId = command.tenantId();
    StartTimerTable table = turn.state().startTimers();
    boolean isDeployed = turn.state().processes().newest(id, tenantId) != null;
    if (!isDeployed && (id.isBlank() || id.length() > LONGEST_ID || id.contains("\0"))) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected a process id of 1 to %d characters, but it is blank, too long or invalid"
              .formatted(LONGEST_ID));
    } else if (table.isPaused(id, tenantId)) {
      turn.reject(Reason.INVALID_STATE, refusal("pause", id, "they are already paused"));
    } else if (!isDeployed && !command.evenIfNotDeployed()) {
      turn.reject(Reason.NOT_FOUND, refusal("pause", id, "no such process is deployed"));
    } else if (table.pausedCount() >= MOST) {
      turn.reject(
          Reason.INVALID_STATE,
          refusal(
              "pause",
              id,
              "the start timers of %d processes are already paused: resume some".formatted(MOST)));
    } else {
      turn.append(new StartPauseChanged(id, tenantId, true));
      for (StartTimer timer : table.of(id, tenantId))
        turn.append(new StartTimerPaused(paused(timer, true)));
    }
  }

  static void resume(ResumeStartTimers command, Turn turn) {
    String id = command.bpmnProcessId();
    StartTimerTable table = turn.state().startTimers();
    if (!table.isPaused(id, command.tenantId())) {
      turn.reject(Reason.INVALID_STATE, refusal("resume", id, "they are not paused"));
      return;
    }
    turn.append(new StartPauseChanged(id, command.tenantId(), false));
    List<StartTimer> timers = table.of(id, command.tenantId());
    for (StartTimer timer : timers) {
      if (isCoveredByCycle(timer, timers, turn)) turn.append(new StartTimerCanceled(timer));
      else if (command.catchUp() || timer.start().dueAtMs() >= turn.nowMs())
        turn.append(new StartTimerResumed(paused(timer, false)));
      else skipMissed(timer, turn);
    }
  }

  /// Gives a start event of the new latest version a timer for the date that the event with the
  /// same ID has missed during a pause. It is a separate timer, so the event's own schedule is
  /// unchanged.
  ///
  /// @param before the timers of the version that was the latest
  /// @param isCycle whether the new event is a cycle. It then takes over only from a cycle, because
  ///   a single date may have been past since long before the pause
  static void keepMissedDate(
      List<StartTimer> before,
      ProcessDefinition latest,
      TimerStartEvent event,
      boolean isCycle,
      Turn turn) {
    if (turn.replays(Replayed.DEPLOYMENT_DROPS_MISSED_STARTS)) return;
    long missedAtMs = turn.nowMs();
    boolean wasCycle = false;
    for (StartTimer timer : before) {
      String id = timer.definition().model().element(timer.start().element()).id();
      if (!timer.isPaused() || !id.equals(event.id())) continue;
      missedAtMs = Math.min(missedAtMs, timer.start().dueAtMs());
      wasCycle |= !timer.start().interval().isEmpty();
    }
    if (missedAtMs < turn.nowMs() && (wasCycle || !isCycle))
      StartTimers.create(latest, new Timer.Start(event.index(), missedAtMs, 1, ""), turn);
  }

  /// Whether a timer is from [#keepMissedDate] and the cycle of its event is due as well. An event
  /// fires once for all its missed dates.
  private static boolean isCoveredByCycle(StartTimer timer, List<StartTimer> timers, Turn turn) {
    if (!timer.start().interval().isEmpty() || timer.start().dueAtMs() > turn.nowMs()) return false;
    return timers.stream()
        .map(StartTimer::start)
        .anyMatch(
            other ->
                other.element() == timer.start().element()
                    && !other.interval().isEmpty()
                    && other.dueAtMs() <= turn.nowMs());
  }

  /// Skips the dates that were missed during a pause. They use up none of a cycle's repetitions.
  private static void skipMissed(StartTimer timer, Turn turn) {
    turn.append(new StartTimerCanceled(timer));
    Timer.Start start = timer.start();
    if (start.interval().isEmpty()) return;
    Timer.Start next = Timers.after(start, start.repetitions(), turn.nowMs(), turn);
    if (next != null) StartTimers.create(timer.definition(), next, turn);
  }

  private static StartTimer paused(StartTimer timer, boolean isPaused) {
    return new StartTimer(timer.key(), timer.definition(), timer.start(), isPaused);
  }

  private static String refusal(String verb, String id, String reason) {
    return "Expected to %s the start timers of process '%s', but %s".formatted(verb, id, reason);
  }
}
