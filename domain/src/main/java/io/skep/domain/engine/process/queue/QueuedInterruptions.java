package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.queue.DelayCommand.TakeQueuedMessage;
import io.skep.domain.engine.process.queue.DelayCommand.TriggerQueuedTimer;
import io.skep.domain.engine.process.signal.SignalCommand.ReceiveQueuedSignal;
import java.util.HashSet;
import java.util.Set;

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
    Set<Long> interrupting = interruptingSubscriptions(at, turn.state().elements());
    if (interrupting.isEmpty()) return false;
    for (QueuedCause cause : Delays.rootOf(at, turn).laterCauses().all())
      if (interrupting.contains(subscriptionOf(cause.steps().getFirst())))
        return Delays.refuses(at, action + ", which an earlier event interrupts", turn);
    return false;
  }

  private static Set<Long> interruptingSubscriptions(
      ElementInstance start, ElementInstanceTable elements) {
    var keys = new HashSet<Long>();
    for (ElementInstance at = start; at != null; at = elements.get(at.aroundKey()))
      for (int i = 0; i < at.partCount(); i++)
        if (elements.parts(at.partKind(i)).get(at.partKey(i)) instanceof Subscription<?> awaited
            && at.definition().model().element(awaited.event()) instanceof AttachedEvent event
            && event.interrupting()) keys.add(at.partKey(i));
    return keys;
  }

  private static long subscriptionOf(Command step) {
    if (step instanceof TriggerQueuedTimer timer) return timer.timerKey();
    if (step instanceof TakeQueuedMessage message) return message.subscriptionKey();
    return step instanceof ReceiveQueuedSignal signal ? signal.subscriptionKey() : 0;
  }
}
