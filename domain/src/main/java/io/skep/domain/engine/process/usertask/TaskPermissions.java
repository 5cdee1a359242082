package io.skep.domain.engine.process.usertask;

import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import org.jspecify.annotations.NullMarked;

/// Checks permissions on user tasks, and on the jobs that implement them.
@NullMarked
public final class TaskPermissions {
  private TaskPermissions() {}

  /// Checks the completion of a job. Permissions on tasks count for the job of a task, and only if
  /// it is completed as one.
  public static void checkJobCompletion(PermissionGate gate, long jobKey) {
    Turn turn = gate.turn();
    Job job = turn.sender().visible(turn.state().jobs().get(jobKey));
    if (job == null) return;
    if (gate.permissions().isFor(TaskAction.COMPLETE) && job.type().equals(UserJobTask.JOB_TYPE))
      need(gate, TaskAction.COMPLETE, processOf(job), UserJobTask.peopleOf(job.origin().headers()));
    else gate.need(CommandPermits.UPDATE_INSTANCE, processOf(job));
  }

  /// Checks that the sender may work on a user task, or on the job that implements it.
  public static void checkWork(PermissionGate gate, long taskKey) {
    Part found = UserTasks.visibleTask(taskKey, gate.turn());
    if (found instanceof UserTask task)
      need(gate, TaskAction.COMPLETE, processOf(task), task.details());
    else if (found instanceof Job job)
      need(gate, TaskAction.COMPLETE, processOf(job), UserJobTask.peopleOf(job.origin().headers()));
  }

  /// Checks a user task, or the job that implements it.
  static void check(PermissionGate gate, UserTaskCommand command) {
    Turn turn = gate.turn();
    UserTask task = turn.sender().visible(turn.state().userTasks().get(command.userTaskKey()));
    Job job = task == null ? UserTasks.jobOf(command, turn) : null;
    if (task != null) check(gate, command, processOf(task), task.details());
    else if (job != null)
      check(gate, command, processOf(job), UserJobTask.peopleOf(job.origin().headers()));
  }

  private static void check(
      PermissionGate gate, UserTaskCommand command, String processId, UserTaskDetails task) {
    TaskAction action =
        switch (command) {
          case CompleteUserTask _, SaveTaskDraft _, PostponeTask _ -> TaskAction.COMPLETE;
          case UpdateUserTask _ -> TaskAction.UPDATE;
          case AssignUserTask assign ->
              isClaim(assign, gate.permissions().username(), task)
                      && !may(gate, TaskAction.UPDATE, processId, task)
                  ? TaskAction.CLAIM
                  : TaskAction.UPDATE;
        };
    need(gate, action, processId, task);
  }

  /// Whether the sender assigns the task to themselves without replacing another assignee. Without
  /// `allowOverride`, the decider rejects an assigned task and names its assignee.
  private static boolean isClaim(AssignUserTask assign, String self, UserTaskDetails task) {
    return !self.isEmpty()
        && assign.assignee().equals(self)
        && (!assign.allowOverride() || task.assignee().isEmpty() || task.assignee().equals(self));
  }

  private static void need(
      PermissionGate gate, TaskAction action, String processId, UserTaskDetails task) {
    gate.needOnTask(action, processId, may(gate, action, processId, task));
  }

  private static boolean may(
      PermissionGate gate, TaskAction action, String processId, UserTaskDetails task) {
    return gate.permissions()
        .tasks(action)
        .has(processId, task.assignee(), task.candidateUsers(), task.candidateGroups());
  }

  private static String processOf(Part part) {
    return part.place().definition().bpmnProcessId();
  }
}
