package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementEvent.StepHeld;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.limits.StepOwners;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTasks;

/// Intercepts commands for suspended process instances. Steps are held until the instance is
/// resumed, and a client's command is rejected if its [io.skep.domain.engine.CommandRules] say so.
/// The engine consults this class only while some instance is suspended.
///
/// Terminations always pass. That lets users cancel a suspended instance, and lets a call activity
/// end when its called instance, which is not suspended, throws an error.
public final class SuspensionGate {
  private SuspensionGate() {}

  /// Whether the command must not run now. In that case, it has been held or rejected.
  public static boolean stops(Command command, Turn turn) {
    if (command instanceof TerminateElement(long key)) {
      ElementInstance root = suspended(key, turn);
      // A suspension must not block the termination of the instance, or its cancel listeners.
      if (root != null && root.key() == key) Suspensions.end(root, turn).forEach(turn::then);
      return false;
    }
    return holds(command, StepOwners.elementOf(command, turn), turn)
        || refuses(command.rules().activeElement(command, turn), turn);
  }

  /// The key of the element instance of a user task, or of the job that implements it; 0 if none.
  public static long elementOfTask(UserTaskCommand command, Turn turn) {
    PartKind kind = UserTasks.jobOf(command, turn) != null ? PartKind.JOB : PartKind.USER_TASK;
    return kind.holderOf(command.userTaskKey(), turn.state());
  }

  /// The same key if it is that of a user task, whose variables a suspension freezes; else 0.
  public static long ifUserTask(long key, Turn turn) {

    ElementInstance instance = turn.state().elements().get(key);
    return instance != null && instance.element() instanceof NativeUserTask ? key : 0;
  }

  /// The process instance of an element instance if it is suspended, else `null`.
  private static ElementInstance suspended(long elementInstanceKey, Turn turn) {
    if (elementInstanceKey == 0) return null;
    ElementInstance instance =
        turn.sender().visible(turn.state().elements().get(elementInstanceKey));
    if (instance == null) return null;
    ElementInstance root = turn.state().elements().get(instance.processInstanceKey());
    return root.isSuspended() ? root : null;
  }

  private static boolean holds(Command step, long elementInstanceKey, Turn turn) {
    ElementInstance root = suspended(elementInstanceKey, turn);
    if (root == null) return false;
    turn.append(new StepHeld(root.key(), step));
    return true;
  }

  private static boolean refuses(long elementInstanceKey, Turn turn) {
    ElementInstance root = suspended(elementInstanceKey, turn);
    if (root == null) return false;
    turn.reject(
        Reason.INVALID_STATE,
        "Expected process instance with key '%d' to be active, but it is suspended: resume it first"
            .formatted(root.key()));
    return true;
  }
}
