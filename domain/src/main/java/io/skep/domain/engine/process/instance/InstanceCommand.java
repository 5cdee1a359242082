package io.skep.domain.engine.process.instance;

import io.skep.domain.cluster.Destination.Any;
import io.skep.domain.encoding.Reshaped;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What can be done with process instances as a whole.
public sealed interface InstanceCommand extends Command
    permits InstanceCommand.CreateProcessInstance,
        InstanceCommand.CancelProcessInstance,
        InstanceCommand.AssignBusinessId,
        SuspensionCommand {

  /// Creates an instance. The id counts before the key if both are given.
  ///
  /// @param bpmnProcessId empty if the definition is named by its key
  /// @param version negative for the latest
  /// @param processDefinitionKey counts if there is no id
  /// @param variables of the root scope
  /// @param result what to answer when the instance completes, or `null` to answer as soon as it is
  ///   created
  /// @param elementIds where it begins, maybe several times at one; empty for its start event
  /// @param details `null` if it has none
  /// @param versionTag selects the version in place of `version`; empty for none
  /// @param webhook the versions for which a webhook has made the variables; `null` for any other
  ///   start
  record CreateProcessInstance(
      String bpmnProcessId,
      int version,
      long processDefinitionKey,
      JsonObject variables,
      ResultRequest result,
      String tenantId,
      List<String> elementIds,
      InstanceDetails details,
      String versionTag,
      @Nullable WebhookResults webhook)
      implements InstanceCommand, Reshaped {
    private static final CommandKind KIND = named("CREATE");
    private static final CommandKind WITH_RESULT = named("CREATE_WITH_AWAITING_RESULT");

    private static CommandKind named(String intent) {
      return CommandKind.<CreateProcessInstance>to(
              "PROCESS_INSTANCE_CREATION", intent, _ -> new Any())
          .permissionByIdOrKey(
              CommandPermits.CREATE_INSTANCE,
              CreateProcessInstance::bpmnProcessId,
              Creations::checkPermissions)
          .audited(
              c -> Act.on(Subject.PROCESS_INSTANCE, Verb.CREATE, 0).described(c.bpmnProcessId()))
          .runsWhileSuspended()
          .variables(
              (c, f) ->
                  new CreateProcessInstance(
                      c.bpmnProcessId,
                      c.version,
                      c.processDefinitionKey,
                      f.allowingOverwrite().filter(c.variables),
                      c.result,
                      c.tenantId,
                      c.elementIds,
                      c.details,
                      c.versionTag,
                      c.webhook == null ? null : c.webhook.filtered(f.allowingOverwrite())))
          .size(
              Adds.INSTANCES,
              c ->
                  Footprint.of(c.variables())
                      + Footprint.ofActivations(c.elementIds())
                      + (c.webhook == null ? 0 : Footprint.of(c.webhook.candidateVariables())))
          .byPeople();
    }

    /// An instance that no webhook starts.
    public CreateProcessInstance(
        String bpmnProcessId,
        int version,
        long processDefinitionKey,
        JsonObject variables,
        ResultRequest result,
        String tenantId,
        List<String> elementIds,
        InstanceDetails details,
        String versionTag) {
      this(
          bpmnProcessId,
          version,
          processDefinitionKey,
          variables,
          result,
          tenantId,
          elementIds,
          details,
          versionTag,
          null);
    }

    /// An instance that names no version tag.
    public CreateProcessInstance(
        String bpmnProcessId,
        int version,
        long processDefinitionKey,
        JsonObject variables,
        ResultRequest result,
        String tenantId,
        List<String> elementIds,
        InstanceDetails details) {
      this(
          bpmnProcessId,
          version,
          processDefinitionKey,
          variables,
          result,
          tenantId,
          elementIds,
          details,
          "");
    }

    /// An instance without details that begins at its start event.
    public CreateProcessInstance(
        String bpmnProcessId,
        int version,
        long processDefinitionKey,
        JsonObject variables,
        ResultRequest result,
        String tenantId) {
      this(
          bpmnProcessId,
          version,
          processDefinitionKey,
          variables,
          result,
          tenantId,
          List.of(),
          null);
    }

    /// The same with these elements to begin at, and these details or `null`.
    public CreateProcessInstance with(List<String> elementIds, InstanceDetails details) {
      return new CreateProcessInstance(
          bpmnProcessId,
          version,
          processDefinitionKey,
          variables,
          result,
          tenantId,
          elementIds,
          details,
          versionTag,
          webhook);
    }

    /// The same for the version with a tag; the empty string for none.
    public CreateProcessInstance tagged(String tag) {
      return new CreateProcessInstance(
          bpmnProcessId,
          version,
          processDefinitionKey,
          variables,
          result,
          tenantId,
          elementIds,
          details,
          tag,
          webhook);
    }

    /// The same with the results of a webhook's mappings, or without them.
    public CreateProcessInstance mapped(@Nullable WebhookResults results) {
      return new CreateProcessInstance(
          bpmnProcessId,
          version,
          processDefinitionKey,
          variables,
          result,
          tenantId,
          elementIds,
          details,
          versionTag,
          results);
    }

    /// Whether it leaves the version to the default and a rollout.
    public boolean isOfLatest() {
      return version < 0 && !bpmnProcessId.isEmpty() && versionTag.isEmpty();
    }

    /// Whether it has no elements to begin at, no details, no version tag and no webhook results.
    public boolean isPlain() {
      return details == null && elementIds.isEmpty() && versionTag.isEmpty() && webhook == null;
    }

    @Override
    public CommandKind kind() {
      return result != null && (webhook != null || (versionTag.isEmpty() && isPlain()))
          ? WITH_RESULT
          : KIND;
    }

    @Override
    public Object storedShape() {
      if (isPlain() || !versionTag.isEmpty() || webhook != null) return this;
      CreateProcessInstance plain = with(List.of(), null);
      return details == null
          ? new CreateAtElements(plain, elementIds)
          : new CreateWithDetails(plain, elementIds, details, false);
    }

    /// The stored shape with elements to begin at.
    public record CreateAtElements(CreateProcessInstance create, List<String> elementIds)
        implements Shape {
      @Override
      public Reshaped current() {
        return create == null ? null : create.with(elementIds, null);
      }
    }

    /// The stored shape with details.
    ///
    /// @param unique always `false`
    public record CreateWithDetails(
        CreateProcessInstance create,
        List<String> elementIds,
        InstanceDetails details,
        boolean unique)
        implements Shape {
      @Override
      public Reshaped current() {
        return create == null ? null : create.with(elementIds, details);
      }
    }
  }

  /// @param fetchVariables names of the root variables to answer with; empty for all of them
  record ResultRequest(List<String> fetchVariables) {}

  /// Terminates an instance with all that lives in it.
  ///
  /// @param reason becomes a note of the instance; empty for none
  record CancelProcessInstance(long processInstanceKey, String reason) implements InstanceCommand {
    private static final CommandKind KIND =
        CommandKind.toKey("PROCESS_INSTANCE", "CANCEL", CancelProcessInstance::processInstanceKey)
            .permissionOnInstance(CommandPermits.CANCEL_INSTANCE)
            .audited(
                c ->
                    Act.on(Subject.PROCESS_INSTANCE, Verb.CANCEL, c.processInstanceKey())
                        .described(c.reason().isEmpty() ? "" : "with a reason"))
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork()
            .byPeople();

    /// A cancellation without a reason.
    public CancelProcessInstance(long processInstanceKey) {
      this(processInstanceKey, "");
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Gives a business id to a running root instance that has none.
  record AssignBusinessId(long processInstanceKey, String businessId) implements InstanceCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(
                "PROCESS_INSTANCE_BUSINESS_ID", "ASSIGN", AssignBusinessId::processInstanceKey)
            .permissionOnInstance(CommandPermits.UPDATE_INSTANCE)
            .audited(
                c ->
                    Act.on(Subject.PROCESS_INSTANCE, Verb.UPDATE, c.processInstanceKey())
                        .described("businessId"))
            .refusedWhileSuspended()
            .sizeNotCounted()
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
