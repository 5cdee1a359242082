package io.skep.domain.engine.operation.restart;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.variable.VariableFilter;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;

/// Commands that restart an ended process instance.
public sealed interface RestartCommand extends Command {

  /// Starts a new instance in place of an ended one. The answer is
  /// [io.skep.domain.engine.Answer.InstanceCreated] or
  /// [io.skep.domain.engine.Answer.AlreadyRestarted]. Like an import, the command has no record of
  /// its own.
  ///
  /// @param version of the process; 0 for `processDefinitionKey`, negative for the latest
  /// @param processDefinitionKey of the ended instance
  /// @param variables of the root scope
  /// @param elementIds where the new instance starts; empty for the start event
  /// @param isAgain whether to restart an instance that was already restarted
  record RestartProcessInstance(
      long endedInstanceKey,
      String tenantId,
      String bpmnProcessId,
      int version,
      long processDefinitionKey,
      JsonObject variables,
      List<String> elementIds,
      List<String> tags,
      String businessId,
      OriginalStart start,
      boolean isAgain)
      implements RestartCommand {
    private static final CommandKind KIND =
        CommandKind.to(null, null, RestartProcessInstance::partition)
            .permission(CommandPermits.CREATE_INSTANCE, RestartProcessInstance::bpmnProcessId)
            .audited(_ -> Act.on(Subject.PROCESS_INSTANCE, Verb.CREATE, 0).described("restart"))
            .runsWhileSuspended()
            .variables((c, f) -> c.filtered(f.allowingOverwrite()))
            .size(Adds.INSTANCES, RestartProcessInstance::footprint)
            .byPeople();

    /// Returns the equivalent plain creation command, without the start event and the correlation
    /// key.
    public CreateProcessInstance creation() {
      return new CreateProcessInstance(
          version == 0 ? "" : bpmnProcessId,
          version,
          processDefinitionKey,
          variables,
          null,
          tenantId,
          elementIds,
          new InstanceDetails(tags, businessId, List.of()));
    }

    /// The rejection for an instance whose start event is unknown, in a process that has several.
    public Rejection unknownStartAmong(List<String> eventIds) {
      return new Rejection(
          Rejection.Reason.INVALID_STATE,
          "Expected to know at which of the start events %s instance '%d' started, but it was imported or started at another element. Specify the element after one of them with 'startInstructions' or --at"
              .formatted(String.join(", ", eventIds), endedInstanceKey));
    }

    /// Depends only on the ended instance, so all restarts of it reach the same partition. Unlike
    /// the partition of the ended instance, that partition is never removed. If the slot of the
    /// correlation key has moved, it redirects the restart, unless it has an earlier receipt.
    private Destination partition() {
      if (!start.correlationKey().isEmpty()) return new Destination.OfHash(start.correlationKey());
      return new Destination.OfHash(
          businessId.isEmpty() ? Long.toString(endedInstanceKey) : businessId);
    }

    private long footprint() {
      return Footprint.of(variables)
          + Footprint.of(start.payload())
          + Footprint.ofActivations(elementIds);
    }

    private RestartProcessInstance filtered(VariableFilter filter) {
      return new RestartProcessInstance(
          endedInstanceKey,
          tenantId,
          bpmnProcessId,
          version,
          processDefinitionKey,
          filter.filter(variables),
          elementIds,
          tags,
          businessId,
          start.withPayload(filter.filter(start.payload())),
          isAgain);
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A restart that needs a unique business ID from another partition.
  ///
  /// @param partitionId of the restart
  /// @param request by which that partition answers the gateway
  record PendingRestart(
      long endedInstanceKey, UniqueId id, boolean isAgain, int partitionId, long request) {}

  /// Asks the home of a business ID to reserve it.
  ///
  /// @param epoch of the uniqueness setting that the sender knows
  record ReserveForRestart(PendingRestart restart, long epoch) implements RestartCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The home's answer. If the ID is neither reserved nor in use, the home cannot decide yet.
  record AnswerRestartReservation(PendingRestart restart, boolean isReserved, boolean isInUse)
      implements RestartCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
