package io.skep.domain.engine.process.usertask;

import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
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

/// Commands of user tasks.
public sealed interface UserTaskCommand extends Command {
  long userTaskKey();

  /// What the one who asks calls it; empty for its usual name.
  String action();

  /// Gives a task to somebody. Also for the job of a user task.
  ///
  /// @param assignee empty for nobody
  /// @param allowOverride whether it may be taken from somebody else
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

  /// Changes what people see of a task.
  ///
  /// @param changes new values by the names in [#ATTRIBUTES]; others stay as they are, and an empty
  ///   text or list takes away what there is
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

  /// Keeps what somebody has entered so far, in place of what was kept before. Also for the job of
  /// a user task. Drafts are in no records.
  ///
  /// @param variables empty to discard the draft
  record SaveTaskDraft(long userTaskKey, JsonObject variables) implements UserTaskCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(null, null, SaveTaskDraft::userTaskKey)
            .permission(TaskAction.COMPLETE.permits(), TaskPermissions::check)
            .notAudited()
            .refusedWhileSuspended(SuspensionGate::elementOfTask)
            .variables((c, f) -> new SaveTaskDraft(c.userTaskKey, f.filter(c.variables)))
            .sizeNotCounted()
            .needing(Feature.TASK_DRAFTS_AND_JOB_ASSIGNEES);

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
