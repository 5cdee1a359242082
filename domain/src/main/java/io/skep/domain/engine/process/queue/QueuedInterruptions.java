package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.queue.DelayCommand.TakeQueuedMessage;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.signal.SignalCommand.ReceiveQueuedSignal;
import io.skep.domain.engine.process.timer.LateTimers;
import org.jspecify.annotations.Nullable;

/// Refuses the result of a job or a task that a queued event is going to interrupt. Its sender
/// would otherwise get a success for a result that is dropped.
public final class QueuedInterruptions {
  private QueuedInterruptions() {}

  /// Refuses a result if an interrupting event of its element, or of one around it, is queued.
  ///
  /// @param action follows "Expected to"
  /// @return whether the command has been answered
  public static boolean refuse(long elementInstanceKey, String action, Turn turn) {
    if (turn.gateIfNeeded() == null) return false;
    ElementInstance at = turn.state().elements().get(elementInstanceKey);
    if (!Delays.isBehind(at, turn)) return false;
    for (QueuedCause cause : Delays.rootOf(at, turn).laterCauses().all()) {
      Command step = cause.steps().getFirst();
      if (!interrupts(step, turn) || !isWithin(at, QueuedSteps.elementOf(step, turn), turn))
        continue;
      if (step instanceof TriggerQueuedTimer(long key, _, long seenAtMs)
          && LateTimers.isEarlyInScope(turn.state().timers().get(key), seenAtMs, turn)) continue;
      Delays.refuse(
          at,
          "Expected to %s, but an earlier event cancels it when the pause, hold or suspension of process instance '%d' ends"
              .formatted(action, at.processInstanceKey()),
          turn);
      return true;
    }
    return false;
  }

  /// Whether a waiting step triggers an interrupting boundary event or event sub-process.
  static boolean interrupts(Command step, Turn turn) {
    Subscription<?> awaited = subscriptionOf(step, turn.state());
    return awaited != null
        && awaited.place().definition().model().element(awaited.event())
            instanceof AttachedEvent event
        && event.interrupting();
  }

  private static @Nullable Subscription<?> subscriptionOf(Command step, State state) {
    if (step instanceof TriggerQueuedTimer timer) return state.timers().get(timer.timerKey());
    if (step instanceof TakeQueuedMessage message)
      return state.processSubscriptions().get(message.subscriptionKey());
    return step instanceof ReceiveQueuedSignal signal
        ? state.signalSubscriptions().get(signal.subscriptionKey())
        : null;
  }

  private static boolean isWithin(
      ElementInstance inner, @Nullable ElementInstance outer, Turn turn) {
    if (outer == null) return false;
    for (var at = inner; at != null; at = turn.state().elements().get(at.aroundKey()))
      if (at.key() == outer.key()) return true;
    return false;
  }
}
