package io.skep.domain.engine.process.usertask;

import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditActions;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.instance.SuspensionGate;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;

/// The commands with which clients assign, update, postpone and complete user tasks, and save their
/// drafts.
public sealed interface UserTaskCommand extends Command {
  long userTaskKey();

  /// The client's custom name for the operation; empty for the default name.
  String action();

  /// Assigns or unassigns a task. Also applies to the job of a job-based user task.
  ///
  /// @param assignee empty to unassign the task
  /// @param allowOverride whether an existing assignee may be replaced
  record AssignUserTask(long userTaskKey, String assignee, boolean allowOverride, String action)
      implements UserTaskCommand {
    private static final CommandKind KIND = named("ASSIGN");
    private static final CommandKind CLAIM = named("CLAIM");

    private static CommandKind named(String intent) {
      return CommandKind.toKey("USER_TASK", intent, AssignUserTask::userTaskKey)
          .permission(CommandPermits.ASSIGNING, TaskPermissions::check)
          .audited(
              c ->
                  c.assignee().isEmpty()
                      ? Act.on(Subject.USER_TASK, Verb.UNASSIGN, c.userTaskKey())
                      : Act.on(Subject.USER_TASK, Verb.ASSIGN, c.userTaskKey())
                          .related(Subject.USER, c.assignee()))
          .refusedWhileSuspended(SuspensionGate::elementOfTask)
          .sizeNotCounted()
          .byPeople();
    }

    @Override
    public CommandKind kind() {
      return allowOverride ? KIND : CLAIM;
    }
  }

  /// Updates the attributes of a task.
  ///
  /// @param changes new values by the names in [#ATTRIBUTES]. Other attributes stay unchanged, and
  ///   an empty string or list clears an attribute
  record UpdateUserTask(long userTaskKey, JsonObject changes, String action)
      implements UserTaskCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("USER_TASK", "UPDATE", UpdateUserTask::userTaskKey)
            .permission(TaskAction.UPDATE.permits(), TaskPermissions::check)
            .audited(c -> AuditActions.updating(Subject.USER_TASK, c.userTaskKey(), c.changes()))
            .refusedWhileSuspended(SuspensionGate::elementOfTask)
            .size(Adds.NOTHING, c -> Footprint.of(c.changes()))
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  record CompleteUserTask(long userTaskKey, JsonObject variables, String action)
      implements UserTaskCommand {
    private static final CommandKind KIND =
        CommandKind.<CompleteUserTask>toKey("USER_TASK", "COMPLETE", CompleteUserTask::userTaskKey)
            .permission(TaskAction.COMPLETE.permits(), TaskPermissions::check)
            .audited(Subject.USER_TASK, Verb.COMPLETE)
            .refusedWhileSuspended(SuspensionGate::elementOfTask)
            .variables(
                (c, f) -> new CompleteUserTask(c.userTaskKey, f.filter(c.variables), c.action))
            .size(c -> Footprint.of(c.variables()), InstanceSizeLimit::refusesTask)
            .endingWork()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Saves what a user has entered so far, and replaces any earlier draft. Also applies to the job
  /// of a job-based user task. Drafts do not appear in the record stream.
  ///
  /// @param variables empty to discard the draft
  record SaveTaskDraft(long userTaskKey, JsonObject variables) implements UserTaskCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, SaveTaskDraft::userTaskKey)
            .permission(TaskAction.COMPLETE.permits(), TaskPermissions::check)
            .notAudited()
            .refusedWhileSuspended(SuspensionGate::elementOfTask)
            .variables((c, f) -> new SaveTaskDraft(c.userTaskKey, f.filter(c.variables)))
            .sizeNotCounted();

    @Override
    public String action() {
      return "";
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Postpones a task for one user, or ends that user's postponement. Also applies to the job of a
  /// job-based user task. It changes no attribute, and does not appear in the record stream.
  ///
  /// @param username must be the assignee if there is one; empty without authentication
  /// @param untilMs epoch milliseconds; a time that has passed ends the postponement
  record PostponeTask(long userTaskKey, String username, long untilMs) implements UserTaskCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, PostponeTask::userTaskKey)
            .permission(TaskAction.COMPLETE.permits(), TaskPermissions::check)
            .notAudited()
            .refusedWhileSuspended(SuspensionGate::elementOfTask)
            .sizeNotCounted();

    @Override
    public String action() {
      return "";
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Names of the attributes that [UpdateUserTask] changes.
  List<String> ATTRIBUTES =
      List.of("candidateGroups", "candidateUsers", "dueDate", "followUpDate", "priority");
}
