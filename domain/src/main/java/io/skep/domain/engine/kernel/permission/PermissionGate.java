package io.skep.domain.engine.kernel.permission;

import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks a client's command against its sender's permissions before the decider runs, so that a
/// response reveals nothing else about the target. A target that does not exist or belongs to
/// another tenant needs no permission, because the decider does not find it.
///
/// The gate is generic. A command declares in its [CommandRules] the method that finds its
/// resources, and that method passes each resource to the gate.
public final class PermissionGate {
  private static final Rejection NO_RULE =
      new Rejection(
          Rejection.Reason.FORBIDDEN,
          "Expected a command that a permission allows, but this one takes a role");

  private final Permissions permissions;
  private final Turn turn;

  /// All resources that the command targets; collected only if the permissions are partial.
  private final List<String> resourceIds = new ArrayList<>(0);

  /// The first permission that the sender lacks.
  private @Nullable Need lacking;

  private PermissionGate(Permissions permissions, Turn turn) {
    this.permissions = permissions;
    this.turn = turn;
  }

  /// Returns why a command must not run: a [Rejection], or [Answer.ResourcesNeeded].
  ///
  /// @return `null` if the command may run
  public static @Nullable Answer objection(Command command, Permissions permissions, Turn turn) {
    var gate = new PermissionGate(permissions, turn);
    if (!gate.check(command)) return NO_RULE;
    if (gate.lacking == null) return null;
    return permissions.isPartial()
        ? new Answer.ResourcesNeeded(gate.resourceIds.stream().distinct().toList())
        : gate.lacking.refusal();
  }

  /// Checks the command's resources, and returns whether it declares a permission rule.
  private boolean check(Command command) {
    CommandRules<Command> rules = command.rules();
    Need named = rules.named(command);
    if (named != null) need(named.permits().getFirst(), named.resourceId());
    var finder = rules.check();
    if (finder != null) finder.accept(this, command);
    return named != null || finder != null;
  }

  /// The turn whose state holds the command's resources. A check only reads it.
  public Turn turn() {
    return turn;
  }

  /// The permissions of the command's sender.
  public Permissions permissions() {
    return permissions;
  }

  /// Requires a permission on a resource. The rejection names the first one that is missing.
  public void need(Permit permit, String resourceId) {
    if (permissions.isPartial()) resourceIds.add(resourceId);
    if (lacking == null && !permissions.has(permit, resourceId))
      lacking = new Need(permit, resourceId);
  }

  /// Requires one of the permissions for an action on a user task.
  ///
  /// @param isAllowed whether the sender has one of them for this task
  public void needOnTask(TaskAction action, String processId, boolean isAllowed) {
    if (permissions.isPartial()) resourceIds.add(processId);
    if (!isAllowed) lacking = new Need(action.permits(), processId);
  }

  /// Requires a permission on each of the resources, in their order.
  public void needAll(Permit permit, List<String> ids) {
    for (String id : ids) need(permit, id);
  }
}
