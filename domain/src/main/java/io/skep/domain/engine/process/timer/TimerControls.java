package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerCanceled;
import io.skep.domain.engine.process.timer.TimerEvent.TimerCreated;
import org.jspecify.annotations.Nullable;

/// Handles the commands with which operators trigger or reschedule a timer of an instance, or a
/// start timer.
public final class TimerControls {
  private TimerControls() {}

  /// The process that a timer belongs to; `null` if the turn's sender sees no such timer.
  private static @Nullable ProcessDefinition definitionOf(long key, Turn turn) {
    StartTimer start = turn.state().startTimers().get(key);
    Timer timer = start == null ? turn.state().timers().get(key) : null;
    if (start == null && timer == null) return null;
    ProcessDefinition definition = start != null ? start.definition() : timer.place().definition();
    return turn.sender().sees(definition.tenantId()) ? definition : null;
  }

  static void fire(long key, Turn turn) {
    if (!exists(key, "trigger", turn)) return;
    Timer timer = turn.state().timers().get(key);
    if (timer == null) {
      turn.answer(new Answer.Done(StartTimers.trigger(key, turn)));
    } else if (Subscriptions.mayOccur(holderOf(timer, turn), timer.event(), turn)) {
      if (Delays.isBehind(holderOf(timer, turn), turn))
        turn.then(new TriggerQueuedTimer(key, true, 0));
      else Timers.trigger(key, turn);
      turn.answer(new Answer.Done(timer.place().processInstanceKey()));
    } else {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to trigger timer with key '%d', but its element is beginning or ending"
              .formatted(key));
    }
  }

  /// Cancels the timer and creates a new one, because every exporter understands those records. A
  /// shift that is sent twice also takes effect only once, because the old timer is gone.
  static void reschedule(long key, @Nullable TimerChange change, Turn turn) {
    if (!exists(key, "reschedule", turn)) return;
    Timer timer = turn.state().timers().get(key);
    StartTimer starter = turn.state().startTimers().get(key);
    Timer.Start former = timer != null ? timer.start() : starter.start();
    long atMs = change == null ? 0 : change.from(former.dueAtMs());
    if (atMs == 0) {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected to reschedule timer with key '%d' to the years 1970 to 9999, but its date would be outside of them"
              .formatted(key));
    } else if (timer == null) {
      turn.append(new StartTimerCanceled(starter));
      long newKey = StartTimers.create(starter.definition(), former.movedTo(atMs), turn);
      turn.answer(new Answer.Done(newKey));
    } else {
      turn.answer(new Answer.Done(move(timer, atMs, turn)));
    }
  }

  /// Replaces a timer by one that is due at another time.
  ///
  /// @param atMs epoch milliseconds
  /// @return the key of the new timer
  public static long move(Timer timer, long atMs, Turn turn) {
    ElementInstance holder = holderOf(timer, turn);
    Timers.cancel(timer.key(), holder, turn);
    long newKey = turn.nextKey();
    turn.append(
        new TimerCreated(newKey, holder.key(), timer.start().movedTo(atMs), holder.place()));
    return newKey;
  }

  private static ElementInstance holderOf(Timer timer, Turn turn) {
    return turn.state().elements().get(timer.elementInstanceKey());
  }

  private static boolean exists(long key, String verb, Turn turn) {
    if (definitionOf(key, turn) != null) return true;
    turn.reject(
        Reason.NOT_FOUND,
        "Expected to %s timer with key '%d', but there is none: it may have fired, or have been canceled or rescheduled"
            .formatted(verb, key));
    return false;
  }

  /// Checks the process of a timer or a start timer.
  static void checkPermissions(PermissionGate gate, long key) {
    ProcessDefinition definition = definitionOf(key, gate.turn());
    if (definition != null) gate.need(CommandPermits.MODIFY_INSTANCE, definition.bpmnProcessId());
  }
}
