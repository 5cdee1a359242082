package io.skep.domain.engine.process.listener;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// Commands that define global task listeners. Partition 1 decides and tells the others, so that
/// all have the same, also where brokers are configured differently.
public sealed interface GlobalListenerCommand extends Command {

  /// Takes the place of those that were configured before. From the leader of partition 1, whose
  /// configuration says something else than the state.
  ///
  /// @param listeners with [ListenerSource#CONFIGURATION]
  record ConfigureGlobalListeners(List<GlobalListener> listeners) implements GlobalListenerCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Defines one that is not there yet.
  record CreateGlobalListener(GlobalListener listener) implements GlobalListenerCommand {
    private static final CommandKind KIND = toDecider(PermissionType.CREATE_TASK_LISTENER);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Defines one anew that is there.
  record UpdateGlobalListener(GlobalListener listener) implements GlobalListenerCommand {
    private static final CommandKind KIND = toDecider(PermissionType.UPDATE_TASK_LISTENER);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Jobs that it has already stay.
  record DeleteGlobalListener(String id) implements GlobalListenerCommand {
    private static final CommandKind KIND = toDecider(PermissionType.DELETE_TASK_LISTENER);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Asks which there are.
  record ReadGlobalListeners() implements GlobalListenerCommand {
    private static final CommandKind KIND = toDecider(PermissionType.READ_TASK_LISTENER);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Brings all that there are from partition 1 to another partition. A message between partitions.
  record DistributeGlobalListeners(List<GlobalListener> listeners)
      implements GlobalListenerCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  private static CommandKind toDecider(PermissionType permission) {
    return CommandKind.to(null, null, _ -> new Fixed(Routing.DEPLOYMENT_PARTITION))
        .permissionOnAll(new Permit(ResourceType.GLOBAL_LISTENER, permission))
        .notAudited()
        .runsWhileSuspended()
        .sizeNotCounted();
  }
}
