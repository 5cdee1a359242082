package io.skep.domain.engine.process.usertask;

import static io.skep.domain.engine.Rejection.Reason.INVALID_ARGUMENT;
import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static io.skep.domain.engine.Rejection.Reason.NOT_FOUND;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobEvent.JobAssigned;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.CatchUps;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.QueuedInterruptions;
import io.skep.domain.engine.process.queue.StepGate;
import io.skep.domain.engine.process.usertask.TaskListenerCommand.ContinueTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.*;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.json.JsonObject;
import io.skep.domain.problem.ProblemCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates user tasks, and handles the commands that assign, update and complete them. Transitions
/// run through [TaskListeners], and a task that waits for a listener rejects further commands.
public final class UserTasks {
  private UserTasks() {}

  public static void process(UserTaskCommand command, Turn turn) {
    UserTask task = turn.sender().visible(turn.state().userTasks().get(command.userTaskKey()));
    Job job = task == null ? jobOf(command, turn) : null;
    if (job != null) {
      changeJob(job, command, turn);
      return;
    }
    if (task == null) {
      turn.reject(
          NOT_FOUND,
          "Expected a user task with key '%d', but no such user task was found"
              .formatted(command.userTaskKey()));
      return;
    }
    if (refusesWhileWaiting(task, turn)) return;
    if (command instanceof CompleteUserTask
        && (CatchUps.defers(task, turn)
            || StepGate.defers(task, turn)
            || QueuedInterruptions.refuse(task.elementInstanceKey(), "complete a user task", turn)
            || refusesWhileItMayBeCanceled(task, turn))) return;
    boolean isDone =
        switch (command) {
          case AssignUserTask assign -> assign(task, assign, turn);
          case UpdateUserTask update -> update(task, update, turn);
          case CompleteUserTask complete -> complete(task, complete, turn);
          case SaveTaskDraft save -> TaskDrafts.save(task, save.variables(), turn);
          case PostponeTask postpone ->
              TaskPostponements.postpone(task, task.details().assignee(), postpone, turn);
        };
    if (isDone) turn.answer(new Answer.Done(task.key()));
  }

  /// The job of the job-based user task that a command refers to; `null` if there is none, or if
  /// such jobs do not support the command.
  public static @Nullable Job jobOf(UserTaskCommand command, Turn turn) {
    if (command instanceof UpdateUserTask
        || command instanceof CompleteUserTask
        || turn.replays(Replayed.NO_JOB_ASSIGNEES)) return null;
    return visibleTask(command.userTaskKey(), turn) instanceof Job job ? job : null;
  }

  /// The open user task with a key, or the job of a job-based one; `null` if the sender sees
  /// neither.
  public static @Nullable Part visibleTask(long key, Turn turn) {
    UserTask task = turn.sender().visible(turn.state().userTasks().get(key));
    if (task != null) return task;
    Job job = turn.sender().visible(turn.state().jobs().get(key));
    return job != null && job.type().equals(UserJobTask.JOB_TYPE) ? job : null;
  }

  private static void changeJob(Job job, UserTaskCommand command, Turn turn) {
    String assignee = UserJobTask.peopleOf(job.origin().headers()).assignee();
    boolean isDone =
        switch (command) {
          case AssignUserTask assign -> assign(job, assignee, assign, turn);
          case SaveTaskDraft save -> TaskDrafts.save(job, save.variables(), turn);
          case PostponeTask postpone -> TaskPostponements.postpone(job, assignee, postpone, turn);
          case UpdateUserTask _, CompleteUserTask _ ->
              throw new IllegalArgumentException("Expected a command that applies to a job");
        };
    if (isDone) turn.answer(new Answer.Done(job.key()));
  }

  /// The assignee is a header of the job, where workers, searches and permissions read it.
  private static boolean assign(Job job, String before, AssignUserTask command, Turn turn) {
    if (refusesClaim(command, before, turn)) return false;
    if (!before.equals(command.assignee())) TaskPostponements.endAll(job, turn);
    JsonObject assigned = UserJobTask.withAssignee(job.origin().headers(), command.assignee());
    turn.append(new JobAssigned(job.origin().withHeaders(assigned)));
    return true;
  }

  private static boolean refusesWhileWaiting(UserTask task, Turn turn) {
    if (task.waiting() == null) return false;
    turn.reject(
        new Rejection(
            INVALID_STATE,
            "Expected to change user task with key '%d', but it waits for a listener of type '%s'"
                .formatted(task.key(), task.waiting().event()),
            ProblemCode.TASK_LISTENER_RUNNING));
    return true;
  }

  /// The client of a transition waits for its listeners, whose jobs a pause or a delay withholds.
  ///
  /// @return whether the command has been answered
  private static boolean refusesListeners(UserTask task, String verb, Turn turn) {
    if (turn.gateIfNeeded() == null) return false;
    ElementInstance self = turn.state().elements().get(task.elementInstanceKey());
    String action = "%s user task with key '%d', which has listeners".formatted(verb, task.key());
    return Pauses.refuse(action + " in", self.definition(), turn)
        || Delays.refuses(self, action, turn);
  }

  /// An earlier cause may still cancel a task, and would find no task for its listeners.
  ///
  /// @return whether the command has been answered
  private static boolean refusesWhileItMayBeCanceled(UserTask task, Turn turn) {
    if (turn.gateIfNeeded() == null) return false;
    ElementInstance self = turn.state().elements().get(task.elementInstanceKey());
    return self.element() instanceof NativeUserTask element
        && isHeard(element, JobKind.CANCELING_LISTENER, turn)
        && Delays.refuses(
            self,
            "complete user task with key '%d', which has listeners".formatted(task.key()),
            turn);
  }

  /// Whether an element instance is an active task whose updates wait for listeners.
  public static boolean hasUpdatingListeners(ElementInstance self, Turn turn) {
    return self.element() instanceof NativeUserTask task
        && self.isActive()
        && isHeard(task, JobKind.UPDATING_LISTENER, turn);
  }

  /// Passes a variable update on a task's element instance through the task's updating listeners.
  ///
  /// @return whether the update is handled here; `false` if the task has no such listeners
  public static boolean setVariables(
      ElementInstance self, JsonObject variables, boolean local, Turn turn) {
    if (!hasUpdatingListeners(self, turn)) return false;
    UserTask task = turn.state().userTasks().get(self.part(PartKind.USER_TASK));
    if (task == null) return false;
    if (refusesWhileWaiting(task, turn) || refusesListeners(task, "update", turn)) return true;
    var step =
        new UserTaskTransition(
            JobKind.UPDATING_LISTENER,
            "update",
            task.details(),
            "",
            variables,
            0,
            true,
            turn.request(),
            local ? VariableScoping.LOCAL : VariableScoping.MERGED,
            List.of());
    TaskListeners.begin(task, step, turn);
    turn.answerLater();
    return true;
  }

  public static void process(TaskListenerCommand command, Turn turn) {
    switch (command) {
      case ContinueTask(long elementInstanceKey, JobResult result) ->
          TaskListeners.goOn(elementInstanceKey, result, turn);
    }
  }

  public static void create(ElementInstance self, UserTaskDetails details, Turn turn) {

    var created =
        new UserTask(turn.nextKey(), self.place(), details.withAssignee(""), turn.nowMs());
    UserTaskTransition step = step(JobKind.CREATING_LISTENER, created.details());
    TaskListeners.begin(created, step.toBeGivenTo(details.assignee()), turn);
  }

  /// Creates a transition for which no client waits.
  static UserTaskTransition step(JobKind event, UserTaskDetails to) {
    return new UserTaskTransition(event, "", to, "", Turn.nothing(), 0, false, 0, null, List.of());
  }

  private static boolean refusesClaim(AssignUserTask command, String before, Turn turn) {
    if (!command.allowOverride() && !before.isEmpty()) {
      turn.reject(
          INVALID_STATE,
          "Expected to claim user task with key '%d', but it has already been assigned to '%s'"
              .formatted(command.userTaskKey(), before));
      return true;
    }
    if (!command.allowOverride() && command.assignee().isEmpty()) {
      turn.reject(
          INVALID_STATE,
          "Expected to claim user task with key '%d', but no assignee was provided"
              .formatted(command.userTaskKey()));
      return true;
    }
    return false;
  }

  private static boolean assign(UserTask task, AssignUserTask command, Turn turn) {
    if (refusesClaim(command, task.details().assignee(), turn)) return false;
    UserTaskDetails details = task.details().withAssignee(command.assignee());
    String action = orUsual(command.action(), command.allowOverride() ? "assign" : "claim");
    return take(task, JobKind.ASSIGNING_LISTENER, action, details, Turn.nothing(), turn);
  }

  private static String orUsual(String action, String usual) {
    return action.isEmpty() ? usual : action;
  }

  private static boolean update(UserTask task, UpdateUserTask command, Turn turn) {
    var update = new UserTaskUpdate(task.details(), command.changes(), turn);
    if (update.problem() != null) {
      turn.reject(
          INVALID_ARGUMENT,
          "Expected to update user task with key '%d', but %s"
              .formatted(task.key(), update.problem()));
      return false;
    }
    String action = orUsual(command.action(), "update");
    return take(task, JobKind.UPDATING_LISTENER, action, update.result(), Turn.nothing(), turn);
  }

  private static boolean complete(UserTask task, CompleteUserTask command, Turn turn) {
    String action = orUsual(command.action(), "complete");
    return take(
        task, JobKind.COMPLETING_LISTENER, action, task.details(), command.variables(), turn);
  }

  private static boolean isHeard(NativeUserTask task, JobKind event, Turn turn) {
    return task.isHeard(event) || !turn.state().globalListeners().hearing(event).isEmpty();
  }

  /// @return whether the transition has finished; otherwise the response is sent when it does
  private static boolean take(
      UserTask task,
      JobKind event,
      String action,
      UserTaskDetails to,
      JsonObject variables,
      Turn turn) {
    boolean asks = isHeard((NativeUserTask) task.place().element(), event, turn);
    if (asks && refusesListeners(task, "change", turn)) return false;
    var step =
        new UserTaskTransition(
            event, action, to, "", variables, 0, asks, asks ? turn.request() : 0, null, List.of());
    if (TaskListeners.begin(task, step, turn)) return true;
    turn.answerLater();
    return false;
  }
}
