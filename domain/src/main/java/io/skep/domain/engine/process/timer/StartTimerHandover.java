package io.skep.domain.engine.process.timer;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.StartEventPairs;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerCanceled;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Moves start timers to another default version, so that no date fires twice or is lost. Unlike a
/// deployment, this does not restart an unchanged schedule.
@NullMarked
public final class StartTimerHandover {
  private StartTimerHandover() {}

  /// Replaces the timers of a process.
  ///
  /// @param timers those of the former default version
  /// @param again whether `next` has been released before; its own past dates are then skipped
  public static void handOver(
      List<StartTimer> timers,
      @Nullable ProcessDefinition former,
      @Nullable ProcessDefinition next,
      boolean again,
      Turn turn) {
    for (StartTimer timer : timers) turn.append(new StartTimerCanceled(timer));
    if (next == null || Routing.ofKey(next.key()) != turn.state().partitionId()) return;
    for (Element element : next.model().elements()) {
      if (!(element instanceof TimerStartEvent event)) continue;
      Element old = former == null ? null : StartEventPairs.counterpart(event, next, former);
      List<Timer.Start> pending =
          timers.stream()
              .map(StartTimer::start)
              .filter(start -> old != null && start.element() == old.index())
              .toList();
      if (old != null && StartEventPairs.hasSameTrigger(old, event))
        for (Timer.Start start : pending) StartTimers.create(next, moved(start, event), turn);
      else reschedule(event, pending, next, again, turn);
    }
  }

  private static Timer.Start moved(Timer.Start start, TimerStartEvent to) {
    return new Timer.Start(
        to.index(), start.dueAtMs(), start.repetitions(), start.interval(), start.regularAtMs());
  }

  /// Starts a changed schedule. A date of the old one that is due, or was missed during a pause,
  /// still fires once.
  private static void reschedule(
      TimerStartEvent event,
      List<Timer.Start> pending,
      ProcessDefinition next,
      boolean again,
      Turn turn) {
    long nowMs = turn.nowMs();
    Timer.Start start = StartTimers.set(event, next, turn);
    if (start != null && again && start.interval().isEmpty() && start.dueAtMs() < nowMs)
      start = null;
    long missedAtMs = pending.stream().mapToLong(Timer.Start::dueAtMs).min().orElse(Long.MAX_VALUE);
    if (missedAtMs <= nowMs && (start == null || start.dueAtMs() > nowMs))
      StartTimers.create(next, new Timer.Start(event.index(), missedAtMs, 1, ""), turn);
    if (start != null) StartTimers.create(next, start, turn);
  }
}
