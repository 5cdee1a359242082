package io.skep.domain.engine.operation.modification;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.process.deployment.DeploymentPermissions;
import io.skep.domain.engine.process.element.ElementPermissions;
import io.skep.domain.engine.process.queue.InstanceChange;
import io.skep.domain.engine.process.variable.VariableFilter;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;

/// Commands that modify a process instance: they activate and terminate elements regardless of
/// sequence flows.
public sealed interface ModificationCommand extends Command {
  long processInstanceKey();

  /// Activates and terminates elements of a process instance atomically.
  ///
  /// @param terminations keys of element instances
  /// @param terminatedElementIds elements whose instances are all terminated
  record ModifyProcessInstance(
      long processInstanceKey,
      List<Activation> activations,
      List<Long> terminations,
      List<String> terminatedElementIds,
      List<Move> moves)
      implements ModificationCommand, InstanceChange {

    /// Creates a modification without moves and without terminations by element ID.
    public ModifyProcessInstance(
        long processInstanceKey, List<Activation> activations, List<Long> terminations) {
      this(processInstanceKey, activations, terminations, List.of(), List.of());
    }

    private static final CommandKind KIND =
        CommandKind.toKey(
                "PROCESS_INSTANCE_MODIFICATION",
                "MODIFY",
                ModifyProcessInstance::processInstanceKey)
            .permissionOnInstance(CommandPermits.MODIFY_INSTANCE)
            .audited(Subject.PROCESS_INSTANCE, Verb.MODIFY)
            .refusedWhileSuspended()
            .variables(
                (c, f) ->
                    new ModifyProcessInstance(
                        c.processInstanceKey,
                        c.activations.stream().map(each -> each.filtered(f)).toList(),
                        c.terminations,
                        c.terminatedElementIds,
                        c.moves.stream().map(each -> each.filtered(f)).toList()))
            .size(Footprint::ofModification, Modifications::refusesForSize)
            .byPeople();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Migrates a process instance to another process definition.
  ///
  /// @param recreatedJobTypes open jobs of these types are replaced if the target defines another
  ///   type for them
  record MigrateProcessInstance(
      long processInstanceKey,
      long targetDefinitionKey,
      List<Mapping> mappings,
      List<String> recreatedJobTypes)
      implements ModificationCommand {
    private static final CommandKind KIND =
        CommandKind.toKey(
                "PROCESS_INSTANCE_MIGRATION", "MIGRATE", MigrateProcessInstance::processInstanceKey)
            .permission(
                List.of(CommandPermits.UPDATE_INSTANCE),
                (gate, c) -> {
                  ElementPermissions.checkElement(
                      gate, CommandPermits.UPDATE_INSTANCE, c.processInstanceKey());
                  DeploymentPermissions.checkMigrationTarget(gate, c.targetDefinitionKey());
                })
            .audited(
                c ->
                    Act.on(Subject.PROCESS_INSTANCE, Verb.MIGRATE, c.processInstanceKey())
                        .related(Subject.RESOURCE, Long.toString(c.targetDefinitionKey())))
            .refusedWhileSuspended(
                (c, turn) ->
                    turn.replays(Replayed.MIGRATION_ONLY_AT_REST) ? c.processInstanceKey() : 0)
            .sizeNotCounted()
            .byPeople();

    /// A migration that keeps all jobs.
    public MigrateProcessInstance(
        long processInstanceKey, long targetDefinitionKey, List<Mapping> mappings) {
      this(processInstanceKey, targetDefinitionKey, mappings, List.of());
    }

    public boolean recreatesJobs() {
      return recreatedJobTypes != null && !recreatedJobTypes.isEmpty();
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Maps a source element to its target, by their IDs.
  record Mapping(String sourceId, String targetId) {}

  /// An instruction to activate an element.
  ///
  /// @param ancestorKey the ancestor instance in which missing scopes are created; 0 or less for
  ///   the only possible one
  record Activation(String elementId, long ancestorKey, List<ScopeVariables> variables) {
    Activation filtered(VariableFilter filter) {
      return new Activation(elementId, ancestorKey, ScopeVariables.filtered(variables, filter));
    }
  }

  /// An instruction to terminate instances of one element, and activate another element for each.
  ///
  /// @param sourceId the element whose instances are terminated; used if there is no key
  /// @param sourceKey the only instance to terminate; 0 or less for all instances of the element
  /// @param ancestorKey as in [Activation], if the ancestry is [Ancestry#GIVEN]
  record Move(
      String sourceId,
      long sourceKey,
      String targetId,
      Ancestry ancestry,
      long ancestorKey,
      List<ScopeVariables> variables) {
    /// The move with its variables filtered.
    public Move filtered(VariableFilter filter) {
      List<ScopeVariables> kept = ScopeVariables.filtered(variables, filter);
      return new Move(sourceId, sourceKey, targetId, ancestry, ancestorKey, kept);
    }
  }

  /// Variables that an activation sets in one scope.
  ///
  /// @param scopeId the activated element or one of its ancestors; empty for the process instance
  record ScopeVariables(String scopeId, JsonObject variables) {
    static List<ScopeVariables> filtered(List<ScopeVariables> all, VariableFilter filter) {
      return all.stream()
          .map(s -> new ScopeVariables(s.scopeId, filter.filter(s.variables)))
          .toList();
    }
  }
}
