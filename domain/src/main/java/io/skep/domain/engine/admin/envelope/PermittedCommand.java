package io.skep.domain.engine.admin.envelope;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Wraps a command with the permissions of a restricted sender. The engine checks them once it has
/// found the command's target, and does not check the follow-ups of a permitted command.
///
/// @param command not another [PermittedCommand]
public record PermittedCommand(Command command, Permissions permissions) implements Envelope {

  /// Wraps a command with the permissions that it may need, unless the grants allow it for every
  /// possible target.
  public static Command of(Command command, Grants grants) {
    if (grants.isAll()) return command;
    Command own = command.itself();
    Need named = own.rules().named(own);
    if (named != null) {
      if (own instanceof EvaluateExpression evaluate && evaluate.scopeKey() != 0) {
        var permits =
            List.of(
                named.permits().getFirst(),
                CommandPermits.READ_CLUSTER_VARIABLE,
                CommandPermits.READ_INSTANCE);
        return new PermittedCommand(command, Permissions.of(grants, permits));
      }
      if (own instanceof EvaluateExpression
          && !grants.reach(CommandPermits.READ_CLUSTER_VARIABLE).isAll()) {
        // The expression sees only the cluster variables that its sender may read.
        var permits = List.of(named.permits().getFirst(), CommandPermits.READ_CLUSTER_VARIABLE);
        return new PermittedCommand(command, Permissions.of(grants, permits));
      }
      // The engine rejects a forbidden command, so that the rejection gets a record.
      return grants.reach(named.permits().getFirst()).has(named.resourceId())
          ? command
          : new PermittedCommand(command, Permissions.of(Grants.NONE, named.permits()));
    }
    List<Permit> permits = own.rules().permits(own);
    boolean isAllowed =
        own instanceof UserTaskCommand
            ? isOnAll(
                own instanceof CompleteUserTask
                        || own instanceof SaveTaskDraft
                        || own instanceof PostponeTask
                    ? TaskAction.COMPLETE
                    : TaskAction.UPDATE,
                grants)
            : isOnAll(permits, grants);
    return isAllowed ? command : new PermittedCommand(command, Permissions.of(grants, permits));
  }

  /// Wraps the completion of a user task in the same way, whether or not a job implements the task.
  ///
  /// @param completion a command whose key is known to identify a task
  public static Command ofTask(Command completion, Grants grants) {
    return isOnAll(TaskAction.COMPLETE, grants)
        ? completion
        : new PermittedCommand(completion, Permissions.of(grants, TaskAction.COMPLETE.permits()));
  }

  private static boolean isOnAll(TaskAction action, Grants grants) {
    return grants.tasks(action).processes().isAll();
  }

  private static boolean isOnAll(List<Permit> permits, Grants grants) {
    for (int i = 0; i < permits.size(); i++)
      if (!grants.reach(permits.get(i)).isAll()) return false;
    return !permits.isEmpty();
  }

  /// Finds this envelope among a command's envelopes; returns `null` if there is none.
  public static @Nullable PermittedCommand in(Command command) {
    Command at = command;
    while (at instanceof Envelope envelope) {
      if (envelope instanceof PermittedCommand permitted) return permitted;
      at = envelope.command();
    }
    return null;
  }
}
