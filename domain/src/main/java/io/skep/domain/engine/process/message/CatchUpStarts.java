package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.CatchUp;
import io.skep.domain.engine.process.element.ElementEvent.CatchUpStarted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.queue.StepQueues;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.timer.Timer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Decides when a process instance needs a [catch-up][CatchUps]. It needs none if no events
/// compete, or if its own partition knows that no message is buffered and no timer is due.
@NullMarked
public final class CatchUpStarts {
  private CatchUpStarts() {}

  /// An element has just opened its message subscriptions. Its timers and its job come next.
  ///
  /// @param afterKey the subscriptions have higher keys
  public static void onWait(
      ElementInstance self,
      long afterKey,
      List<ProcessSubscription.Start> messages,
      List<Timer.Start> timers,
      Turn turn) {
    if (messages.isEmpty() && !hasDueBefore(turn.causeMs(), timers)) return;
    if (turn.replays(Replayed.NO_CATCH_UP)) return;
    ElementInstance root = turn.state().elements().get(self.processInstanceKey());
    if (root.isSuspended() || root.isTerminating()) return;
    boolean isRunning = root.catchUp() != null;
    if (!isRunning && !competes(self, messages, timers, turn)) return;

    long[] keys = turn.state().elements().get(self.key()).parts(PartKind.MESSAGE_SUBSCRIPTION);
    if (!isRunning) {
      boolean isNeeded = hasDueBefore(turn.causeMs(), timers);
      for (long key : keys) isNeeded |= key > afterKey && mayHaveBuffered(key, turn);
      if (!isNeeded) return;
      start(root, turn.lastKey(), turn);
      if (messages.isEmpty()) turn.then(new ContinueCatchUp(root.key()));
    }
    for (long key : keys) if (key > afterKey) CatchUps.query(root.key(), key, turn);
  }

  private static boolean hasDueBefore(long nowMs, List<Timer.Start> timers) {
    for (int i = 0; i < timers.size(); i++) if (timers.get(i).dueAtMs() < nowMs) return true;
    return false;
  }

  /// Whether an event competes with another one, with the element's work, or with an event of a
  /// scope around the element.
  private static boolean competes(
      ElementInstance self,
      List<ProcessSubscription.Start> messages,
      List<Timer.Start> timers,
      Turn turn) {
    if (messages.size() + timers.size() > 1) return true;
    int event = messages.isEmpty() ? timers.getFirst().element() : messages.getFirst().event();
    if (event != self.element().index()) return true;
    for (long key = self.scopeKey(); key != 0; ) {
      ElementInstance scope = turn.state().elements().get(key);
      if (scope.part(PartKind.TIMER) != 0 || scope.part(PartKind.MESSAGE_SUBSCRIPTION) != 0)
        return true;
      key = scope.scopeKey();
    }
    return false;
  }

  /// A suspended instance is about to be resumed. [#afterResume] follows if this returns `true`.
  ///
  /// @return whether a catch-up has started
  public static boolean beforeResume(ElementInstance root, Turn turn) {
    if (turn.replays(Replayed.NO_CATCH_UP)) return false;
    // The backlog may have steps of this instance, or a message on its way to it.
    boolean hasBacklog = !turn.state().backlog().isEmpty() || StepQueues.pendingIn(root, turn) != 0;
    // A called instance competes like a job, and a pending step may lead to one.
    int waits = root.heldSteps().size() + (hasBacklog ? 1 : 0);
    boolean isNeeded = false;
    for (ElementInstance element : Children.withDescendants(root, turn)) {
      waits += element.partCount() + (element.calledKey() == 0 ? 0 : 1);
      for (long key : element.parts(PartKind.MESSAGE_SUBSCRIPTION))
        isNeeded |= hasBacklog || mayHaveBuffered(key, turn);
      for (long key : element.parts(PartKind.TIMER))
        isNeeded |= turn.state().timers().get(key).start().dueAtMs() <= turn.nowMs();
    }
    if (!isNeeded || waits < 2) return false;
    start(root, 0, turn);
    return true;
  }

  /// The subscriptions of a resumed instance have been reopened.
  public static void afterResume(ElementInstance root, Turn turn) {
    for (ElementInstance element : Children.withDescendants(root, turn))
      for (long key : element.parts(PartKind.MESSAGE_SUBSCRIPTION))
        CatchUps.query(root.key(), key, turn);
    turn.then(new ContinueCatchUp(root.key()));
  }

  /// A timer is due. [WithheldDates] that compete with it must come first.
  public static void onTimer(Timer timer, Turn turn) {
    ElementInstance root = turn.state().elements().get(timer.place().processInstanceKey());
    if (root.catchUp() != null || root.isTerminating()) return;
    long dueAtMs = timer.start().dueAtMs();
    if (!WithheldDates.precede(timer.elementInstanceKey(), timer.key(), dueAtMs, turn)) return;
    start(root, turn.lastKey(), turn);
    turn.then(new ContinueCatchUp(root.key()));
  }

  /// A message has arrived. [WithheldDates] that compete with it must come first. If it ends its
  /// element's wait, so must older messages for the non-interrupting events that it may close,
  /// which can still be queued on other partitions.
  static void onMessage(long subscriptionKey, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(subscriptionKey);
    if (turn.replays(Replayed.NO_CATCH_UP)) return;
    var elements = turn.state().elements();
    ElementInstance holder = elements.get(subscription.elementInstanceKey());
    ElementInstance root = elements.get(holder.processInstanceKey());
    if (root.catchUp() != null || root.isSuspended() || root.isTerminating()) return;
    if (WithheldDates.precede(holder.key(), subscriptionKey, turn.nowMs(), turn))
      start(root, turn.lastKey(), turn);
    if (subscription.start().interrupting()) queryQueuesAround(holder, root.key(), turn);
    if (elements.get(root.key()).catchUp() != null)
      CatchUps.query(root.key(), subscriptionKey, turn);
  }

  private static void queryQueuesAround(ElementInstance holder, long rootKey, Turn turn) {
    var elements = turn.state().elements();
    for (long key = holder.scopeKey(); key != 0; key = elements.get(key).scopeKey())
      queryQueues(elements.get(key), rootKey, turn);
    if (!holder.hasChildren()) queryQueues(holder, rootKey, turn);
    else
      for (ElementInstance inner : Children.withDescendants(holder, turn))
        queryQueues(inner, rootKey, turn);
  }

  /// Queries the subscriptions of an element that can have a queue. The first starts the catch-up.
  private static void queryQueues(ElementInstance element, long rootKey, Turn turn) {
    for (int i = 0; i < element.partCount(); i++) {
      if (element.partKind(i) != PartKind.MESSAGE_SUBSCRIPTION) continue;
      var start = turn.state().processSubscriptions().get(element.partKey(i)).start();
      if (start.interrupting() || Homes.isHere(start.correlationKey(), turn)) continue;
      ElementInstance root = turn.state().elements().get(rootKey);
      if (root.catchUp() == null) start(root, turn.lastKey(), turn);
      CatchUps.query(rootKey, element.partKey(i), turn);
    }
  }

  /// A call activity has just created an instance. While the caller catches up, the new instance
  /// waits too, because a buffered message may interrupt the call activity.
  public static void onCall(long calledKey, Turn turn) {
    ElementInstance called = turn.state().elements().get(calledKey);
    if (CatchUps.waitsForCaller(called, turn)) start(called, 0, turn);
  }

  private static boolean mayHaveBuffered(long key, Turn turn) {
    ProcessSubscription subscription = turn.state().processSubscriptions().get(key);
    if (!Homes.isHere(subscription.start().correlationKey(), turn)) return true;
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    Waiting waiting = ProcessSubscriptions.waitingOf(key, holder, subscription.start(), turn);
    Moment late = turn.lateMoment();
    Message oldest = turn.state().messages().oldestFor(waiting.since(late), turn.nowMs());
    // A message that was published after a delayed cause is a cause of its own.
    return oldest != null && (late == null || !oldest.moment().isAfter(late));
  }

  static void start(ElementInstance root, long heldAfterKey, Turn turn) {
    var catchUp = new CatchUp(turn.nextKey(), heldAfterKey, turn.nowMs(), 0);
    turn.append(new CatchUpStarted(root.place(), catchUp));
  }
}
