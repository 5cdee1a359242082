package io.skep.domain.engine.admin.envelope;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A command whose sender may not do it to everything: the engine checks it where it finds the
/// target. What follows from a command that has passed is not checked. Leaders refuse it until all
/// brokers have [Feature#PERMISSIONS].
///
/// @param command no [PermittedCommand] itself
public record PermittedCommand(Command command, Permissions permissions) implements Envelope {

  @Override
  public int sinceLogic() {
    return Feature.PERMISSIONS.sinceLogic();
  }

  /// The command itself if the grants allow it whatever the engine finds.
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
        // It sees only the cluster variables that its sender may read.
        var permits = List.of(named.permits().getFirst(), CommandPermits.READ_CLUSTER_VARIABLE);
        return new PermittedCommand(command, Permissions.of(grants, permits));
      }
      // A refusal is left to the engine, so that it has a record.
      return grants.reach(named.permits().getFirst()).has(named.resourceId())
          ? command
          : new PermittedCommand(command, Permissions.of(Grants.NONE, named.permits()));
    }
    List<Permit> permits = own.rules().permits(own);
    boolean isAllowed =
        own instanceof UserTaskCommand
            ? isOnAll(
                own instanceof CompleteUserTask || own instanceof SaveTaskDraft
                    ? TaskAction.COMPLETE
                    : TaskAction.UPDATE,
                grants)
            : isOnAll(permits, grants);
    return isAllowed ? command : new PermittedCommand(command, Permissions.of(grants, permits));
  }

  /// As above, for the completion of a task, whether it is implemented by a job or not.
  ///
  /// @param completion whose key is known to be a task's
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

  /// The one among a command's envelopes, `null` if there is none.
  public static @Nullable PermittedCommand in(Command command) {
    Command at = command;
    while (at instanceof Envelope envelope) {
      if (envelope instanceof PermittedCommand permitted) return permitted;
      at = envelope.command();
    }
    return null;
  }
}
