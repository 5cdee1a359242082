package io.skep.domain.engine.process.usertask.listener;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Commands that define global task listeners. Partition 1 decides and distributes the result, so
/// all partitions have the same listeners even if brokers are configured differently.
public sealed interface GlobalListenerCommand extends Command {

  /// Replaces the listeners that come from the configuration. The leader of partition 1 sends this
  /// if its configuration differs from the state.
  ///
  /// @param listeners with [ListenerSource#CONFIGURATION]
  record ConfigureGlobalListeners(List<GlobalListener> listeners) implements GlobalListenerCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Creates a listener with an unused ID.
  record CreateGlobalListener(GlobalListener listener) implements GlobalListenerCommand {
    private static final CommandKind KIND =
        toDecider(
            PermissionType.CREATE_TASK_LISTENER,
            (CreateGlobalListener c) -> change("created", c.listener()));

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Replaces an existing listener.
  record UpdateGlobalListener(GlobalListener listener) implements GlobalListenerCommand {
    private static final CommandKind KIND =
        toDecider(
            PermissionType.UPDATE_TASK_LISTENER,
            (UpdateGlobalListener c) -> change("updated", c.listener()));

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes a listener. Its existing jobs remain.
  record DeleteGlobalListener(String id) implements GlobalListenerCommand {
    private static final CommandKind KIND =
        toDecider(
            PermissionType.DELETE_TASK_LISTENER,
            (DeleteGlobalListener c) -> AuditAction.GLOBAL_LISTENER_CHANGE.on(c.id(), "deleted"));

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Lists all listeners.
  record ReadGlobalListeners() implements GlobalListenerCommand {
    private static final CommandKind KIND =
        CommandKind.to(null, null, _ -> new Fixed(Routing.DEPLOYMENT_PARTITION))
            .permissionOnAll(
                new Permit(ResourceType.GLOBAL_LISTENER, PermissionType.READ_TASK_LISTENER))
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sends the complete list from partition 1 to another partition.
  record DistributeGlobalListeners(List<GlobalListener> listeners)
      implements GlobalListenerCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  private static Act change(String how, GlobalListener listener) {
    return AuditAction.GLOBAL_LISTENER_CHANGE.on(
        listener.id(), "%s with the job type '%s'".formatted(how, listener.type()));
  }

  private static <C extends Command> CommandKind toDecider(
      PermissionType permission, Function<C, @Nullable Act> entry) {
    return CommandKind.<C>to(null, null, _ -> new Fixed(Routing.DEPLOYMENT_PARTITION))
        .permissionOnAll(new Permit(ResourceType.GLOBAL_LISTENER, permission))
        .audited(entry)
        .runsWhileSuspended()
        .sizeNotCounted()
        .byPeople();
  }
}
