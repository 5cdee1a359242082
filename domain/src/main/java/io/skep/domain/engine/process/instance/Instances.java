package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.instance.InstanceCommand.*;
import io.skep.domain.engine.process.instance.InstanceEvent.*;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.instance.note.Notes;
import io.skep.domain.engine.process.variable.Variables;

/// Creates and cancels process instances, and tells their results.
public final class Instances {
  private Instances() {}

  public static void process(InstanceCommand command, Turn turn) {
    switch (command) {
      case CreateProcessInstance create -> Creations.create(create, turn);
      case CancelProcessInstance(long key, String reason) -> cancel(key, reason, turn);
      case InstanceCommand.AssignBusinessId assign -> BusinessIds.assign(assign, turn);
      case SuspendProcessInstance(long key) -> Suspensions.suspend(key, turn);
      case ResumeProcessInstance(long key) -> Suspensions.resume(key, turn);
    }
  }

  private static void cancel(long key, String reason, Turn turn) {
    ElementInstance instance = turn.sender().visible(turn.state().elements().get(key));
    if (instance == null
        || instance.scopeKey() != 0
        || instance.state() == ElementState.TERMINATING) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to cancel a process instance with key '%d', but no such process was found"
              .formatted(key));
      return;
    }
    if (instance.callerKey() != 0) {
      ElementInstance root = turn.state().elements().get(rootOf(instance, turn));
      boolean isTold =
          turn.sender().may(CommandPermits.CANCEL_INSTANCE, root.definition().bpmnProcessId());
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to cancel a process instance with key '%d', but it is created by a parent process instance. Cancel the root process instance %sinstead."
              .formatted(key, isTold ? "'" + root.key() + "' " : ""));
      return;
    }
    if (!reason.isEmpty()) Notes.addCancellationReason(instance, reason, turn);
    turn.then(new TerminateElement(key));
    turn.answer(new Answer.Done(key));
  }

  public static long rootOf(ElementInstance instance, Turn turn) {
    ElementInstance at = instance;
    while (at.aroundKey() != 0) at = turn.state().elements().get(at.aroundKey());
    return at.key();
  }

  /// Answers the one who waits for a process instance that completes, if there is one.
  public static void giveResult(ElementInstance instance, Turn turn) {
    long key = instance.key();
    AwaitedResult awaited = turn.state().awaitedResults().get(key);
    if (awaited == null) return;
    var variables = Variables.local(key, awaited.fetchVariables(), turn);
    turn.append(new ResultGiven(key, variables));
    turn.reply(
        awaited.request(),
        new Answer.InstanceCompleted(
            Creations.created(key, instance.definition(), instance.details()), variables));
  }

  /// A process instance was cancelled: it has no result.
  public static void abandonResult(long processInstanceKey, Turn turn) {
    AwaitedResult awaited = turn.state().awaitedResults().get(processInstanceKey);
    if (awaited != null) turn.abandon(awaited.request());
  }
}
