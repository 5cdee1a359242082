package io.skep.adapter.history.store;

import io.skep.domain.view.Entity;
import io.skep.domain.view.value.DeployedFileKind;
import io.skep.domain.view.value.ProcessDefinitionState;

/// The SQL view of all deployed files: processes, decision requirements, forms and other resources.
final class DeployedFiles {

  private DeployedFiles() {}

  /// The statement behind the view, with the columns of [Entity#DEPLOYED_FILE]. Only processes stay
  /// after they were deleted.
  static String select() {
    int active = ProcessDefinitionState.ACTIVE.number();
    return String.join(
        " UNION ALL ",
        part(
            DeployedFileKind.PROCESS,
            Entity.PROCESS_DEFINITION,
            "processDefinitionId AS resourceId, name, versionTag, state, xml AS text"),
        part(
            DeployedFileKind.DECISIONS,
            Entity.DECISION_REQUIREMENTS,
            "decisionRequirementsId, decisionRequirementsName, NULL, " + active + ", xml"),
        part(DeployedFileKind.FORM, Entity.FORM, "formId, NULL, NULL, " + active + ", schema"),
        part(
            DeployedFileKind.OTHER,
            Entity.RESOURCE,
            "resourceId, NULL, versionTag, " + active + ", content"));
  }

  private static String part(DeployedFileKind kind, Entity entity, String own) {
    return "SELECT id, %d AS kind, version, resourceName, deploymentTime, deployedBy, tenantId, bytes, %s FROM %s"
        .formatted(kind.number(), own, Table.of(entity).name());
  }
}
