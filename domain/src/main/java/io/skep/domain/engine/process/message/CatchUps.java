package io.skep.domain.engine.process.message;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.element.CatchUp;
import io.skep.domain.engine.process.element.ElementEvent.CatchUpChanged;
import io.skep.domain.engine.process.element.ElementEvent.CatchUpEnded;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.MessageHeld;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.limits.StepOwners;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.message.CatchUpCommand.ContinueCatchUp;
import io.skep.domain.engine.process.message.CatchUpCommand.QueryBuffer;
import io.skep.domain.engine.process.message.CatchUpCommand.ReportBuffer;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.StepQueues;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.timer.Timers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Triggers buffered messages and due timers in time order, on whichever partitions the messages
/// are. [CatchUpStarts] decides when an instance needs that.
///
/// During a catch-up, subscriptions hold the messages that arrive, timers do not fire by
/// themselves, and jobs and user tasks wait. When every query has its report, the earliest event
/// occurs. Its steps run, and may add queries, before the next event is chosen.
@NullMarked
public final class CatchUps {
  private CatchUps() {}

  public static void process(CatchUpCommand command, Turn turn) {
    switch (command) {
      case QueryBuffer query -> report(query, turn);
      case ReportBuffer report -> receive(report, turn);
      case ContinueCatchUp step -> advance(step, turn);
    }
  }

  /// Makes the gateway resend a command later if its job or user task must wait for a catch-up of
  /// its own instance, or of a calling instance.
  ///
  /// @return whether the command has been answered
  public static boolean defers(Part work, Turn turn) {
    var elements = turn.state().elements();
    // The rest of a stopped catch-up is ahead of the work in the queue of causes.
    if (turn.gateIfNeeded() != null
        && Delays.isStopped(elements.get(work.elementInstanceKey()), turn)) return false;
    long workKey = work.key();
    long holderKey = work.elementInstanceKey();
    ElementInstance root = elements.get(work.place().processInstanceKey());
    while (!mustWait(workKey, holderKey, root.catchUp(), turn)) {
      if (root.callerKey() == 0) return false;
      workKey = root.callerKey();
      holderKey = workKey;
      root = elements.get(elements.get(holderKey).processInstanceKey());
    }
    turn.answer(new Answer.Redirected(turn.state().partitionId()));
    return true;
  }

  /// Work from before a catch-up continues, unless it would overtake an event that is waiting.
  private static boolean mustWait(
      long workKey, long holderKey, @Nullable CatchUp catchUp, Turn turn) {
    return catchUp != null
        && (workKey > catchUp.heldAfterKey() || OverdueEvent.isAround(holderKey, catchUp, turn));
  }

  /// Ends the catch-up of an instance that is about to be suspended or to end, if it has one. Held
  /// messages go back to their partitions.
  public static void abort(ElementInstance root, Turn turn) {
    if (root.catchUp() == null) return;
    for (ElementInstance element : Children.withDescendants(root, turn))
      for (long key : element.parts(PartKind.MESSAGE_SUBSCRIPTION))
        ProcessSubscriptions.returnHeld(key, turn);
    end(root, turn);
  }

  static void query(long processInstanceKey, long subscriptionKey, Turn turn) {
    CatchUp catchUp = requireNonNull(turn.state().elements().get(processInstanceKey).catchUp());
    turn.append(new CatchUpChanged(processInstanceKey, catchUp.plusPending(1)));
    var start = turn.state().processSubscriptions().get(subscriptionKey).start();
    var query = new QueryBuffer(processInstanceKey, catchUp.key(), subscriptionKey);
    Homes.deliver(start.correlationKey(), query, turn);
    QueuedMessages.awaitHome(subscriptionKey, processInstanceKey, start.correlationKey(), turn);
  }

  private static void report(QueryBuffer query, Turn turn) {
    // Within one partition, the query must not overtake an answer that an earlier turn has left.
    boolean isLocal = Routing.ofKey(query.processInstanceKey()) == turn.state().partitionId();
    if (isLocal && hasStepsInBacklog(turn)) {
      turn.append(new FollowUpsLeft(-1, List.of(query)));
      return;
    }
    var subscription = turn.state().messageSubscriptions().get(query.subscriptionKey());
    Message message =
        subscription == null || subscription.messageKey() <= 0
            ? null
            : turn.state().messages().get(subscription.messageKey());
    var report =
        new ReportBuffer(
            query.processInstanceKey(),
            query.catchUpKey(),
            query.subscriptionKey(),
            message == null ? 0 : message.key(),
            message == null ? 0 : message.content().publishedAtMs());
    Mail.deliver(Routing.ofKey(query.processInstanceKey()), report, turn);
  }

  private static void receive(ReportBuffer report, Turn turn) {
    if (report.catchUpKey() == QueuedMessages.NO_CATCH_UP) {
      QueuedMessages.receive(report, turn);
      return;
    }
    ElementInstance root = turn.state().elements().get(report.processInstanceKey());
    CatchUp catchUp = root == null ? null : root.catchUp();
    if (catchUp == null || catchUp.key() != report.catchUpKey()) return;
    if (Delays.isBehind(root, turn)) {
      QueuedMessages.moveToPublication(report, turn);
      Delays.queue(root, Delays.first(root, turn), report, turn);
      return;
    }

    var subscription = turn.state().processSubscriptions().get(report.subscriptionKey());
    HeldMessage held = subscription == null ? null : subscription.held();
    if (held != null && held.messageKey() == report.messageKey())
      turn.append(
          new MessageHeld(report.subscriptionKey(), held.publishedAt(report.publishedAtMs())));
    turn.append(new CatchUpChanged(report.processInstanceKey(), catchUp.plusPending(-1)));
    if (catchUp.pendingReports() == 1) turn.then(new ContinueCatchUp(report.processInstanceKey()));
  }

  private static void advance(ContinueCatchUp step, Turn turn) {
    ElementInstance root = turn.state().elements().get(step.processInstanceKey());
    if (root == null) return;
    CatchUp catchUp = root.catchUp();
    if (catchUp == null || catchUp.pendingReports() > 0 || waitsForCaller(root, turn)) return;
    // The steps of the previous event come first, including those that an earlier turn has left.
    if (hasStepsInBacklog(turn)) {
      turn.append(new FollowUpsLeft(-1, List.of(step)));
      return;
    }
    long queueKey = StepQueues.pendingIn(root, turn);
    if (queueKey != 0) {
      turn.append(new StepsQueued(queueKey, List.of(step), /* areRestrained= */ true));
      return;
    }
    if (turn.hasFollowUp(other -> isStepIn(root, other, turn))) {
      turn.then(step);
      return;
    }

    OverdueEvent next = OverdueEvent.earliest(root, catchUp, turn);
    if (next == null) {
      end(root, turn);
      return;
    }
    // Jobs do not wait for what happened after they became ready. Otherwise a steady stream of
    // events would hold them forever.
    if (next.atMs() > catchUp.startedAtMs()) {
      end(root, turn);
      CatchUpStarts.start(root, turn.lastKey(), turn);
    }
    if (next.kind() != OverdueEvent.Kind.MESSAGE) {
      Timers.trigger(next.partKey(), turn);
    } else {
      ProcessSubscriptions.takeHeld(next.partKey(), turn);
      if (turn.state().processSubscriptions().get(next.partKey()) != null)
        query(root.key(), next.partKey(), turn);
    }
    turn.then(step);
  }

  /// With [Feature#WHOLE_CAUSES], the message steps of an instance wait in its own queue.
  private static boolean hasStepsInBacklog(Turn turn) {
    return !turn.state().backlog().isEmpty() && !turn.has(Feature.WHOLE_CAUSES);
  }

  /// Whether an instance was called during a catch-up of its caller that has not ended.
  static boolean waitsForCaller(ElementInstance root, Turn turn) {
    if (root.callerKey() == 0) return false;
    long callerRootKey = turn.state().elements().get(root.callerKey()).processInstanceKey();
    CatchUp ofCaller = turn.state().elements().get(callerRootKey).catchUp();
    return ofCaller != null && ofCaller.key() < root.key();
  }

  private static boolean isStepIn(ElementInstance root, Command step, Turn turn) {
    ElementInstance at = turn.state().elements().get(StepOwners.elementOf(step, turn));
    while (at != null && at.processInstanceKey() != root.key())
      at = turn.state().elements().get(at.aroundKey());
    return at != null;
  }

  private static void end(ElementInstance root, Turn turn) {
    var elements = turn.state().elements();
    CatchUp catchUp = requireNonNull(elements.get(root.key()).catchUp());
    WithheldDeadlines.release(root, catchUp, turn);
    // An older called instance has not waited for it, and may have queued steps of its own.
    long calledAfterKey = turn.has(Feature.WHOLE_CAUSES) ? catchUp.key() : 0;
    var jobKeys = new ArrayList<Long>();
    for (ElementInstance element : Children.withDescendants(root, turn)) {
      for (long key : element.parts(PartKind.JOB))
        if (elements.isHeldByCatchUp(turn.state().jobs().get(key))) jobKeys.add(key);
      if (element.calledKey() > calledAfterKey
          && elements.get(element.calledKey()).catchUp() != null)
        turn.then(new ContinueCatchUp(element.calledKey()));
    }
    turn.append(new CatchUpEnded(root.key(), List.copyOf(jobKeys)));
  }
}
