package io.skep.domain.engine.instance;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Destination.Any;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.element.InstanceDetails;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// What can be done with process instances as a whole.
public sealed interface InstanceCommand extends Command
    permits InstanceCommand.CreateProcessInstance,
        InstanceCommand.CreateWithDetails,
        InstanceCommand.CancelProcessInstance,
        ModificationCommand,
        SuspensionCommand {

  /// Creates an instance. The id counts before the key if both are given.
  ///
  /// @param bpmnProcessId empty if the definition is named by its key
  /// @param version negative for the latest
  /// @param processDefinitionKey counts if there is no id
  /// @param variables of the root scope
  /// @param result what to answer when the instance completes, or `null` to answer as soon as it is
  ///   created
  record CreateProcessInstance(
      String bpmnProcessId,
      int version,
      long processDefinitionKey,
      JsonObject variables,
      ResultRequest result,
      String tenantId)
      implements InstanceCommand {
    private static final CommandKind KIND =
        CommandKind.to("PROCESS_INSTANCE_CREATION", "CREATE", _ -> new Any()).byPeople();
    private static final CommandKind WITH_RESULT =
        CommandKind.to("PROCESS_INSTANCE_CREATION", "CREATE_WITH_AWAITING_RESULT", _ -> new Any())
            .byPeople();

    @Override
    public CommandKind kind() {
      return result == null ? KIND : WITH_RESULT;
    }
  }

  /// @param fetchVariables names of the root variables to answer with; empty for all of them
  record ResultRequest(List<String> fetchVariables) {}

  /// Creates an instance that has more than variables.
  ///
  /// @param elementIds where it begins; empty for its start event
  /// @param unique whether it is refused if another instance of the process runs with the same
  ///   business id, but for those that call activities have made
  record CreateWithDetails(
      CreateProcessInstance create,
      List<String> elementIds,
      InstanceDetails details,
      boolean unique)
      implements InstanceCommand {
    private static final CommandKind KIND =
        CommandKind.to("PROCESS_INSTANCE_CREATION", "CREATE", CreateWithDetails::destination)
            .byPeople();

    /// Those that have to be told apart meet on one partition.
    private static Destination destination(CreateWithDetails command) {
      String businessId = command.details().businessId();
      return command.unique() && !businessId.isEmpty()
          ? new Destination.OfCorrelationKey(businessId)
          : new Any();
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Terminates an instance with all that lives in it.
  record CancelProcessInstance(long processInstanceKey) implements InstanceCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("PROCESS_INSTANCE", "CANCEL", CancelProcessInstance::processInstanceKey)
            .endingWork()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
