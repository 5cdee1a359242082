package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.TimerQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.queue.NextCauses;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.queue.Restraints;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Gives the timers of delayed and paused instances their places among the causes, by their dates.
@NullMarked
public final class QueuedTimers {
  /// A cycle that has missed more dates than this fires only once.
  static final int MAX_MISSED_DATES = 100;

  private QueuedTimers() {}

  /// Queues a due timer if its process is paused, or its instance has earlier causes.
  ///
  /// @return whether the timer must not fire now
  static boolean queues(Timer timer, Turn turn) {
    // As a late cause, such a timer finds the messages that have expired since.
    boolean isLate = wasDueInSafeMode(timer, turn);
    if ((isLate ? turn.gate() : turn.gateIfNeeded()) == null) return false;
    ElementInstance holder = holderOf(timer, turn);
    ProcessName process = turn.state().loads().of(holder.definition().key()).name();
    boolean waits =
        Delays.isBehind(holder, turn) || isLate || Restraints.isPaused(process, turn.state());
    if (waits) queue(turn.state().timers().get(timer.key()), turn.nowMs(), turn);
    else turn.gate().beginsAt(momentOf(timer, turn), holder);
    return waits;
  }

  private static boolean wasDueInSafeMode(Timer timer, Turn turn) {
    long endedAtMs = Holds.of(turn.state()).safeModeEndedAtMs();
    return timer.start().dueAtMs() < endedAtMs
        && turn.has(Feature.WHOLE_CAUSES)
        && holderOf(timer, turn).startedAtMs() < endedAtMs;
  }

  private static void queue(Timer timer, long seenAtMs, Turn turn) {
    if (timer.isQueued()) return;
    turn.append(new TimerQueued(timer.key(), true));
    var step = new TriggerQueuedTimer(timer.key(), false, seenAtMs);
    ElementInstance holder = holderOf(timer, turn);
    // An instance is not late before the timer exists, whatever its date.
    if (timer.start().dueAtMs() <= holder.startedAtMs())
      Delays.begin(holder, new Moment(holder.startedAtMs(), timer.key(), true), turn);
    Delays.queue(holder, momentOf(timer, turn), step, turn);
  }

  private static Moment momentOf(Timer timer, Turn turn) {
    ElementInstance holder = holderOf(timer, turn);
    Moment moment = momentAt(Math.min(timer.start().dueAtMs(), turn.nowMs()), timer);
    ElementInstance root = Delays.rootOf(holder, turn);
    if (moment.atMs() > holder.startedAtMs() || root.key() == holder.processInstanceKey())
      return moment;
    // The date had passed when its element began, perhaps after causes of a stopped caller.
    for (QueuedCause cause : root.laterCauses().all()) {
      Moment other = cause.moment();
      if (other.atMs() > holder.startedAtMs()) break;
      if (other.key() > 0) moment = moment.notBefore(new Moment(other.atMs(), other.key(), true));
    }
    return moment.notBefore(Delays.first(holder, turn));
  }

  /// A timer fires as its millisecond begins, and timers of one millisecond by their keys.
  static Moment momentAt(long atMs, Timer timer) {
    return new Moment(atMs, Long.MIN_VALUE + timer.key(), false);
  }

  /// The due timers of an instance up to a key, except the cycles that wait for the end of a hold.
  public static List<Timer> overdue(ElementInstance process, long lastKey, Turn turn) {
    if (!Subscriptions.awaitsAny(process.definition().model(), TimerDefinition.class))
      return List.of();
    boolean isAtHold = Restraints.isAtHold(process.definition().key(), turn.state());
    var due = new ArrayList<Timer>();
    for (ElementInstance at : Children.withDescendants(process, turn)) {
      for (long key : at.parts(PartKind.TIMER)) {
        Timer timer = turn.state().timers().get(key);
        if (timer.start().dueAtMs() <= turn.nowMs()
            && key <= lastKey
            && !turn.state().timers().isStopped(timer)
            && !(timer.repeats() && isAtHold)) due.add(timer);
      }
    }
    return List.copyOf(due);
  }

  /// Those of them that became due in safe mode, which has ended.
  public static List<Timer> leftBySafeMode(ElementInstance process, long lastKey, Turn turn) {
    return overdue(process, lastKey, turn).stream()
        .filter(timer -> wasDueInSafeMode(timer, turn))
        .toList();
  }

  /// Queues due timers, the earliest first, because the first one begins the delay.
  public static void queueAll(List<Timer> due, Turn turn) {
    due.stream()
        .sorted(Comparator.comparing(timer -> momentAt(timer.start().dueAtMs(), timer)))
        .forEachOrdered(timer -> queue(timer, 0, turn));
  }

  /// Fires a queued timer. One that is not due yet keeps its whole duration if it could end work
  /// that was delayed too, unless a later cause would overtake it.
  public static void trigger(long key, boolean isManual, long seenAtMs, Turn turn) {
    Timer timer = turn.state().timers().get(key);
    if (timer == null) return;
    ElementInstance holder = holderOf(timer, turn);
    if (LateTimers.isEarlyInScope(timer, seenAtMs, turn) && !DelayedWork.onlyWaits(holder, turn))
      return;
    boolean isDue = timer.isQueued() || timer.start().dueAtMs() <= turn.nowMs();
    if (timer.isQueued()) turn.append(new TimerQueued(key, false));
    if (isManual) turn.inputs().timerFired(key);
    else if (turn.state().timers().isAtLimit(timer)
        || (!isDue && DelayedWork.exists(holder, turn) && !NextCauses.hasLaterCause(holder, turn)))
      return;
    Timers.trigger(key, hasMissedFewDates(timer, seenAtMs, turn) ? seenAtMs : turn.nowMs(), turn);
  }

  /// Whether a cycle fires for each of its dates after a time. Under a hold it must not grow.
  private static boolean hasMissedFewDates(Timer timer, long afterMs, Turn turn) {
    if (afterMs == 0 || Restraints.isAtHold(timer.place().definition().key(), turn.state()))
      return false;
    Timer.Start next = Timers.next(timer.start(), afterMs, turn);
    for (int missed = 1; missed <= MAX_MISSED_DATES; missed++) {
      if (next == null || next.dueAtMs() > turn.nowMs()) return true;
      next = Timers.next(next, next.dueAtMs(), turn);
    }
    return false;
  }

  private static ElementInstance holderOf(Timer timer, Turn turn) {
    return turn.state().elements().get(timer.elementInstanceKey());
  }
}
