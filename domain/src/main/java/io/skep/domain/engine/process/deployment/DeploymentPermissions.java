package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import org.jspecify.annotations.NullMarked;

/// Checks permissions on a deployed resource that a command names by its key.
@NullMarked
public final class DeploymentPermissions {
  private DeploymentPermissions() {}

  /// Checks the target process of a migration.
  public static void checkMigrationTarget(PermissionGate gate, long definitionKey) {
    Turn turn = gate.turn();
    ProcessDefinition target = turn.state().processes().get(definitionKey);
    if (target != null && turn.sender().sees(target.tenantId()))
      gate.need(CommandPermits.UPDATE_INSTANCE, target.bpmnProcessId());
  }

  /// Checks the resource that is to be deleted.
  static void checkDeletion(PermissionGate gate, long key) {
    Turn turn = gate.turn();
    ProcessDefinition definition = turn.state().processes().get(key);
    if (definition != null && turn.sender().sees(definition.tenantId()))
      gate.need(CommandPermits.DELETE_PROCESS, definition.bpmnProcessId());
    DeployedResource resource = turn.state().resources().get(key);
    if (resource == null || !turn.sender().sees(resource.tenantId())) return;
    gate.need(
        switch (resource.kind()) {
          case DECISION_REQUIREMENTS -> CommandPermits.DELETE_DRD;
          case FORM -> CommandPermits.DELETE_FORM;
          case FILE -> CommandPermits.DELETE_FILE;
        },
        resource.id());
  }
}
