package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.queue.DelayCommand.AdvanceDeadline;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.Restraints;
import org.jspecify.annotations.NullMarked;

/// Gives a timer that a delayed cause starts the date that it would have had without the delay. The
/// deadline of [DelayedWork] keeps its whole duration instead.
@NullMarked
public final class LateTimers {
  private LateTimers() {}

  /// The time from which a new timer counts. A deadline counts from now until it is known to end no
  /// work. So does a cycle under a hold, which must not grow.
  static long startMs(ElementInstance holder, TimerDefinition.Kind kind, Turn turn) {
    if (!Delays.isLate(holder, turn) || DelayedWork.isTask(holder)) return turn.nowMs();
    boolean countsFromNow =
        kind == TimerDefinition.Kind.CYCLE
            ? Restraints.isAtHold(holder.definition().key(), turn.state())
            : DelayedWork.hasDeadline(holder);
    return countsFromNow ? turn.nowMs() : turn.causeMs();
  }

  /// Queues what a new timer needs to take its place among the causes of a delayed instance.
  public static void started(long key, Turn turn) {
    Timer timer = turn.state().timers().get(key);
    ElementInstance holder = holderOf(timer, turn);
    if (!Delays.isLate(holder, turn)) return;
    long lateMs = isDeadlineOfAWait(timer, holder) ? turn.nowMs() - turn.causeMs() : 0;
    long atMs = timer.start().dueAtMs() - lateMs;
    if (atMs <= turn.nowMs()) queueAt(atMs, timer, turn);
    else if (lateMs > 0)
      Delays.queue(holder, Delays.arrival(holder, turn), new AdvanceDeadline(key, atMs), turn);
  }

  private static boolean isDeadlineOfAWait(Timer timer, ElementInstance holder) {
    return !DelayedWork.isTask(holder)
        && DelayedWork.hasDeadline(holder)
        && Subscriptions.definition(holder.definition().model().element(timer.event()))
            instanceof TimerDefinition(var kind, _)
        && kind == TimerDefinition.Kind.DURATION;
  }

  /// Runs an [AdvanceDeadline]. A further delay may have lasted beyond the date.
  public static void advance(long key, long atMs, Turn turn) {
    Timer timer = turn.state().timers().get(key);
    if (timer == null) return;
    ElementInstance holder = holderOf(timer, turn);
    if (DelayedWork.isScope(holder) && !DelayedWork.onlyWaits(holder, turn)) return;
    if (atMs <= turn.nowMs()) queueAt(atMs, timer, turn);
    else if (!DelayedWork.exists(holder, turn)) TimerControls.move(timer, atMs, turn);
  }

  private static void queueAt(long atMs, Timer timer, Turn turn) {
    var step = new TriggerQueuedTimer(timer.key(), false, atMs);
    Delays.queue(holderOf(timer, turn), QueuedTimers.momentAt(atMs, timer), step, turn);
  }

  /// Whether the timer of a scope is queued at the date that it would have had without the delay.
  /// It then fires only if the scope has no work.
  public static boolean isEarlyInScope(Timer timer, long seenAtMs, Turn turn) {
    return !timer.isQueued()
        && seenAtMs != 0
        && seenAtMs < timer.start().dueAtMs()
        && DelayedWork.isScope(holderOf(timer, turn));
  }

  private static ElementInstance holderOf(Timer timer, Turn turn) {
    return turn.state().elements().get(timer.elementInstanceKey());
  }
}
