package io.skep.domain.engine.admin.clustervariable;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.json.JsonObject;
import java.util.function.Function;

/// Commands that create, update and delete cluster variables. Partition 1 processes a client's
/// command, and distributes the change to the other partitions.
public sealed interface ClusterVariableCommand extends Command {

  private static <C extends Command> CommandKind ofClients(
      PermissionType permission,
      Verb verb,
      Function<C, String> name,
      Function<C, String> tenantId) {
    return CommandKind.<C>to(null, null, _ -> new Fixed(Routing.DEPLOYMENT_PARTITION))
        .permission(new Permit(ResourceType.CLUSTER_VARIABLE, permission), name)
        .audited(
            c -> Act.on(Subject.VARIABLE, verb, name.apply(c)).described("cluster variable"),
            c ->
                tenantId.apply(c).isEmpty()
                    ? Context.NONE
                    : new Context.OfSetting(tenantId.apply(c), ""))
        .runsWhileSuspended()
        .size(verb == Verb.CREATE ? Adds.OTHER_STATE : Adds.NOTHING, _ -> 0)
        .byPeople()
        .endingWork();
  }

  /// Creates a cluster variable.
  ///
  /// @param value canonical JSON text
  /// @param tenantId empty for all tenants
  /// @param holdsSecrets see [ClusterVariable], also for `metadata`
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record CreateClusterVariable(
      String name, byte[] value, String tenantId, boolean holdsSecrets, JsonObject metadata)
      implements ClusterVariableCommand {
    private static final CommandKind KIND =
        ofClients(
            PermissionType.CREATE,
            Verb.CREATE,
            CreateClusterVariable::name,
            CreateClusterVariable::tenantId);

    /// Creates a variable without secrets and metadata.
    public CreateClusterVariable(String name, byte[] value, String tenantId) {
      this(name, value, tenantId, false, JsonObject.empty());
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Changes the value of an existing variable. Whether it holds secrets never changes.
  ///
  /// @param value canonical JSON text
  /// @param tenantId empty for all tenants
  /// @param replacesMetadata whether `metadata` replaces the current metadata
  /// @param expected the required current value, as canonical JSON text; empty for any value
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record UpdateClusterVariable(
      String name,
      byte[] value,
      String tenantId,
      boolean replacesMetadata,
      JsonObject metadata,
      String expected)
      implements ClusterVariableCommand {
    private static final CommandKind KIND =
        ofClients(
            PermissionType.UPDATE,
            Verb.UPDATE,
            UpdateClusterVariable::name,
            UpdateClusterVariable::tenantId);

    /// Replaces the value unconditionally.
    public UpdateClusterVariable(
        String name, byte[] value, String tenantId, boolean replacesMetadata, JsonObject metadata) {
      this(name, value, tenantId, replacesMetadata, metadata, "");
    }

    /// Replaces the value, and keeps the metadata.
    public UpdateClusterVariable(String name, byte[] value, String tenantId) {
      this(name, value, tenantId, false, JsonObject.empty());
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes a cluster variable.
  ///
  /// @param tenantId empty for all
  record DeleteClusterVariable(String name, String tenantId) implements ClusterVariableCommand {
    private static final CommandKind KIND =
        ofClients(
            PermissionType.DELETE,
            Verb.DELETE,
            DeleteClusterVariable::name,
            DeleteClusterVariable::tenantId);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sets a variable on another partition. A message between partitions.
  record DistributeClusterVariable(ClusterVariable variable) implements ClusterVariableCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes a variable on another partition. A message between partitions.
  record DistributeClusterVariableDeletion(ClusterVariable variable)
      implements ClusterVariableCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
