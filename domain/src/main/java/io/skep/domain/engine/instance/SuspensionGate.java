package io.skep.domain.engine.instance;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.element.ElementCommand;
import io.skep.domain.engine.element.ElementCommand.*;
import io.skep.domain.engine.element.ElementEvent.StepHeld;
import io.skep.domain.engine.element.ElementInstance;
import io.skep.domain.engine.element.Part;
import io.skep.domain.engine.element.PartKind;
import io.skep.domain.engine.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.element.limits.StepOwners;
import io.skep.domain.engine.element.task.NativeUserTask;
import io.skep.domain.engine.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.instance.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.instance.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.job.JobCommand.*;
import io.skep.domain.engine.job.JobCommand.CompleteJob;
import io.skep.domain.engine.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.job.JobDecisionCommand.EndBackoff;
import io.skep.domain.engine.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.usertask.TaskListenerCommand.ContinueTask;
import io.skep.domain.engine.usertask.UserTaskCommand;
import io.skep.domain.engine.usertask.UserTasks;
import io.skep.domain.engine.variable.VariableCommand.SetVariables;

/// Keeps commands from suspended process instances: steps wait until the instance is resumed, and
/// what clients ask is refused, but for setting variables outside of user tasks, migrating, moving
/// timers, cancelling and resuming. To be asked only if an instance is suspended.
///
/// Elements can always be terminated, so that an instance can be cancelled, and so that a call
/// activity ends whose process, which is not suspended, throws an error.
public final class SuspensionGate {
  private SuspensionGate() {}

  /// Whether a command is not to be run now. It is seen to then.
  public static boolean stops(Command command, Turn turn) {
    return switch (command) {
      case TerminateElement(long key) -> {
        ElementInstance root = suspended(key, turn);
        // Nothing may keep an instance that ends, nor those who listen to that.
        if (root != null && root.key() == key) Suspensions.end(root, turn).forEach(turn::then);
        yield false;
      }
      case ElementCommand _, CheckCondition _, ContinueTask _, ContinueAdHoc _ ->
          holds(command, StepOwners.elementOf(command, turn), turn);
      case CompleteJob complete -> refusesJob(complete.jobKey(), turn);

      case FailJob fail -> refusesJob(fail.jobKey(), turn);
      case ThrowError thrown -> refusesJob(thrown.jobKey(), turn);
      case UpdateJobRetries(long key, _) -> refusesJob(key, turn);
      case UpdateJobTimeout(long key, _) -> refusesJob(key, turn);
      case ChangeJob change -> refusesJob(change.jobKey(), turn);
      case EndBackoff(long key) -> refusesJob(key, turn);
      case FireTimer(long key) -> refuses(holderOf(PartKind.TIMER, key, turn), turn);
      case UpdateJob both -> refusesJob(both.jobKey(), turn);
      case UserTaskCommand asked ->
          UserTasks.jobOf(asked, turn) != null
              ? refusesJob(asked.userTaskKey(), turn)
              : refuses(holderOf(PartKind.USER_TASK, asked.userTaskKey(), turn), turn);
      case SetVariables(long key, _, _) ->
          turn.has(Feature.SUSPENDED_TASK_VARIABLES) && isUserTask(key, turn) && refuses(key, turn);
      case ResolveIncident(long key) -> refuses(holderOf(PartKind.INCIDENT, key, turn), turn);
      case ActivateActivities asked -> refuses(asked.elementInstanceKey(), turn);
      case InstanceCommand.AssignBusinessId(long key, _) -> refuses(key, turn);
      case ModifyProcessInstance modify -> refuses(modify.processInstanceKey(), turn);
      case MigrateProcessInstance migrate ->
          !turn.has(Feature.MIGRATION_AT_ANY_STEP) && refuses(migrate.processInstanceKey(), turn);
      default -> false;
    };
  }

  private static boolean isUserTask(long key, Turn turn) {
    ElementInstance instance = turn.state().elements().get(key);
    return instance != null && instance.element() instanceof NativeUserTask;
  }

  private static long holderOf(PartKind kind, long key, Turn turn) {
    Part part = turn.state().elements().parts(kind).get(key);
    return part == null ? 0 : part.elementInstanceKey();
  }

  /// The root of the suspended process instance that an element instance belongs to, `null` if it
  /// is of none.
  private static ElementInstance suspended(long elementInstanceKey, Turn turn) {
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

  private static boolean refusesJob(long key, Turn turn) {
    return refuses(holderOf(PartKind.JOB, key, turn), turn);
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
