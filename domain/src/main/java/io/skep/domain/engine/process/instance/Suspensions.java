package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.InstanceResumed;
import io.skep.domain.engine.process.element.ElementEvent.InstanceSuspended;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.message.CatchUpStarts;
import io.skep.domain.engine.process.message.CatchUps;
import io.skep.domain.engine.process.message.MessageCommand.ReopenSubscription;
import io.skep.domain.engine.process.message.ProcessSubscriptions;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.timer.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Suspends and resumes process instances, together with their jobs, timers and message
/// subscriptions. [SuspensionGate] blocks the commands for a suspended instance.
public final class Suspensions {
  private Suspensions() {}

  static void suspend(long key, Turn turn) {
    ElementInstance root = find(key, "suspend", turn);
    if (root == null) return;
    if (root.isSuspended() || root.state() == ElementState.TERMINATING) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to suspend process instance with key '%d', but it is %s"
              .formatted(key, root.isSuspended() ? "suspended already" : "being cancelled"));
      return;
    }
    suspend(root, turn);
    turn.answer(new Answer.Done(key));
  }

  /// Suspends a process instance that is neither suspended nor being canceled.
  public static void suspend(ElementInstance root, Turn turn) {
    // The catch-up of a delayed instance belongs to a cause from before the suspension.
    if (!Delays.isBehind(root, turn)) CatchUps.abort(root, turn);
    turn.append(new InstanceSuspended(root.place()));
    forEach(
        root,
        instance -> {
          for (long job : instance.parts(PartKind.JOB)) Jobs.suspend(job, turn);
          for (long timer : instance.parts(PartKind.TIMER)) Timers.suspend(timer, turn);
          for (long subscription : instance.parts(PartKind.MESSAGE_SUBSCRIPTION))
            ProcessSubscriptions.pause(subscription, turn);
        },
        turn);
  }

  static void resume(long key, Turn turn) {
    ElementInstance root = find(key, "resume", turn);
    if (root == null) return;
    if (!root.isSuspended()) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to resume process instance with key '%d', but it is not suspended"
              .formatted(key));
      return;
    }
    if (Delays.isBehind(root, turn) || root.catchUp() != null) {
      resumeInOrder(turn.state().elements().get(key), turn);
      turn.answer(new Answer.Done(key));
      return;
    }
    boolean catchesUp = CatchUpStarts.beforeResume(root, turn);
    end(root, turn).forEach(turn::then);
    forEach(
        root,
        instance -> {
          for (long subscription : instance.parts(PartKind.MESSAGE_SUBSCRIPTION))
            ProcessSubscriptions.reopen(subscription, turn);
        },
        turn);
    if (catchesUp) CatchUpStarts.afterResume(root, turn);
    turn.answer(new Answer.Done(key));
  }

  /// The buffered messages take their places among the causes that wait, as the due timers have.
  private static void resumeInOrder(ElementInstance root, Turn turn) {
    var reopen = new ArrayList<Command>(end(root, turn));
    forEach(
        root,
        instance -> {
          for (long subscription : instance.parts(PartKind.MESSAGE_SUBSCRIPTION))
            reopen.add(new ReopenSubscription(subscription));
        },
        turn);
    if (!reopen.isEmpty()) Delays.queue(root, new QueuedCause(Moment.FIRST, reopen, 0), turn);
  }

  /// Ends a suspension.
  ///
  /// @return the steps that were held
  static List<Command> end(ElementInstance root, Turn turn) {
    List<Command> steps = root.heldSteps();
    turn.append(new InstanceResumed(root.place()));
    Delays.wake(root, turn);
    forEach(
        root,
        instance -> {
          for (long job : instance.parts(PartKind.JOB)) Jobs.resume(job, turn);
          for (long timer : instance.parts(PartKind.TIMER)) Timers.resume(timer, turn);
        },
        turn);
    return steps;
  }

  private static ElementInstance find(long key, String verb, Turn turn) {
    ElementInstance root = turn.sender().visible(turn.state().elements().get(key));
    if (root != null && root.scopeKey() == 0) return root;
    turn.reject(
        Reason.NOT_FOUND,
        "Expected to %s process instance with key '%d', but there is none".formatted(verb, key));
    return null;
  }

  /// Visits an element instance and all its descendants.
  private static void forEach(ElementInstance at, Consumer<ElementInstance> visitor, Turn turn) {
    visitor.accept(at);
    for (ElementInstance child : Children.of(at, turn)) forEach(child, visitor, turn);
  }
}
