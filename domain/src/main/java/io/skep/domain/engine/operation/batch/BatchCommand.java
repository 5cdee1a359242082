package io.skep.domain.engine.operation.batch;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.process.deployment.DeploymentPermissions;
import io.skep.domain.limit.Footprint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands of batch operations, which process many instances a few at a time, between other
/// commands.
public sealed interface BatchCommand extends Command {

  /// Creates one partition's part of a batch. The batch has the same key on every partition that
  /// has items.
  ///
  /// @param batchKey 0 to generate a key, which the answer returns
  record CreateBatch(int partitionId, long batchKey, BatchWork work, List<BatchItem> items)
      implements BatchCommand {
    private static final CommandKind KIND =
        CommandKind.<CreateBatch>to(
                null, null, command -> new Destination.Fixed(command.partitionId()))
            // Permissions on each item are checked when the item is processed.
            .permissionFrom(
                c ->
                    c.work().variableUpdate() == null
                        ? List.of(c.work().type().itemPermit())
                        : VariableUpdates.PERMITS,
                (gate, c) ->
                    DeploymentPermissions.checkMigrationTarget(
                        gate, c.work().targetDefinitionKey()))
            // The other partitions reuse the key that the first partition generated, and are not
            // audited.
            .audited(c -> c.batchKey() == 0 ? Act.on(Subject.BATCH, Verb.CREATE, 0) : null)
            .runsWhileSuspended()
            .variables(
                (c, f) -> new CreateBatch(c.partitionId, c.batchKey, c.work.filtered(f), c.items))
            .sizeNotCounted()
            .byKey()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Reports what a batch would do for one incident, and changes nothing. Answered with
  /// [io.skep.domain.engine.Answer.VariableUpdateTried].
  ///
  /// @param showsJob whether the answer has a [NextJob]; a gateway always sends `true`
  record TryVariableUpdate(long incidentKey, VariableUpdate update, boolean showsJob)
      implements BatchCommand {
    private static final CommandKind KIND =
        CommandKind.<TryVariableUpdate>to(
                null, null, c -> new Destination.Fixed(Routing.ofKey(c.incidentKey())))
            // The decision checks them, as it does for an item of a batch.
            .permission(VariableUpdates.PERMITS, (_, _) -> {})
            .notAudited()
            .runsWhileSuspended()
            .size(
                Adds.NOTHING,
                c ->
                    Footprint.of(c.update().value())
                        + Footprint.ofExpression(c.update().expression()))
            .byKey();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Suspends, resumes or cancels a batch.
  ///
  /// @param status anything but [BatchStatus#COMPLETED]
  record ChangeBatch(int partitionId, long batchKey, BatchStatus status) implements BatchCommand {
    private static final CommandKind KIND =
        CommandKind.<ChangeBatch>to(
                null, null, command -> new Destination.Fixed(command.partitionId()))
            .permissionOnAll(new Permit(ResourceType.BATCH, PermissionType.UPDATE))
            .auditedIfForbidden(c -> c.status().auditEntry(c.batchKey()))
            .runsWhileSuspended()
            .sizeNotCounted()
            .byKey()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Processes the next items, each in its own turn.
  record ContinueBatches() implements BatchCommand, OfEngine {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Records the result of an item.
  ///
  /// @param failure empty if the item succeeded
  /// @param updated the scope in which the item has set a variable, else `null`
  record EndBatchItem(long batchKey, String failure, @Nullable UpdatedScope updated)
      implements BatchCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
