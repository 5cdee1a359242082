package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BpmnFile;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.deployment.DeployedDecision;
import io.skep.domain.engine.deployment.DeployedResource;
import io.skep.domain.engine.deployment.DeploymentEvent;
import io.skep.domain.engine.deployment.ProcessDefinition;
import io.skep.domain.search.Entity;

/// What was deployed. Processes stay after they were deleted, for the sake of their instances.
final class DefinitionItems {
  private static final int ACTIVE = state("ACTIVE");
  private static final int DRAINING = state("DRAINING");
  private static final int DELETED = state("DELETED");
  private static final int STATE = Table.of(Entity.PROCESS_DEFINITION).column("state");

  private final Batch batch;

  DefinitionItems(Batch batch) {
    this.batch = batch;
  }

  private static int state(String name) {
    return Choice.of(Entity.PROCESS_DEFINITION, "state", name);
  }

  void apply(DeploymentEvent event) {
    switch (event) {
      case DeploymentEvent.ProcessDeployed(ProcessDefinition definition) -> deployed(definition);
      case DeploymentEvent.ProcessDeleted(ProcessDefinition definition, int running) ->
          batch
              .change(Entity.PROCESS_DEFINITION, definition.key())
              .set(STATE, running > 0 ? DRAINING : DELETED);
      case DeploymentEvent.DecisionDeployed(
              DeployedDecision decision,
              DeployedResource requirements) ->
          deployed(decision, requirements);
      case DeploymentEvent.DecisionDeleted(DeployedDecision decision, _) ->
          batch.remove(Entity.DECISION_DEFINITION, decision.key());
      case DeploymentEvent.VersionDeployed(DeployedResource resource) -> deployed(resource);
      case DeploymentEvent.VersionDeleted(DeployedResource resource) -> deleted(resource);
      default -> {}
    }
  }

  /// Deployments are rare, so columns are looked up by their names.
  private record Columns(Row row, Table table) {
    Columns set(String column, String text) {
      row.set(table.column(column), text);
      return this;
    }

    Columns set(String column, long number) {
      row.set(table.column(column), number);
      return this;
    }
  }

  private Columns begin(Entity entity, long key) {
    return new Columns(batch.begin(entity, key), Table.of(entity));
  }

  private void deployed(ProcessDefinition definition) {
    var resource = definition.deployed().resource();
    var file = BpmnFile.read(resource);
    String versionTag = definition.model().versionTag();
    String startFormId = file.startFormId(definition.bpmnProcessId());
    begin(Entity.PROCESS_DEFINITION, definition.key())
        .set("processDefinitionId", definition.bpmnProcessId())
        .set("name", file.name(definition.bpmnProcessId()))
        .set("version", definition.version())
        .set("versionTag", versionTag.isEmpty() ? null : versionTag)
        .set("resourceName", resource.name())
        .set("hasStartForm", startFormId == null ? 0 : 1)
        .set("startFormId", startFormId)
        .set("state", ACTIVE)
        .set("tenantId", definition.tenantId())
        .set("xml", new String(resource.content(), UTF_8));
  }

  private void deployed(DeployedDecision decision, DeployedResource requirements) {
    begin(Entity.DECISION_DEFINITION, decision.key())
        .set("decisionDefinitionId", decision.id())
        .set("name", decision.name())
        .set("version", decision.version())
        .set("decisionRequirementsId", requirements.id())
        .set("decisionRequirementsKey", requirements.key())
        .set("decisionRequirementsName", requirements.name())
        .set("decisionRequirementsVersion", requirements.version())
        .set("tenantId", requirements.tenantId());
  }

  private void deployed(DeployedResource resource) {
    String content = new String(resource.resource().content(), UTF_8);
    switch (resource.kind()) {
      case DECISION_REQUIREMENTS ->
          begin(Entity.DECISION_REQUIREMENTS, resource.key())
              .set("decisionRequirementsId", resource.id())
              .set("decisionRequirementsName", resource.name())
              .set("version", resource.version())
              .set("resourceName", resource.resource().name())
              .set("tenantId", resource.tenantId())
              .set("xml", content);
      case FORM ->
          begin(Entity.FORM, resource.key())
              .set("formId", resource.id())
              .set("version", resource.version())
              .set("resourceName", resource.resource().name())
              .set("tenantId", resource.tenantId())
              // Those who show it parse it, and JSON has no byte-order mark.
              .set("schema", content.startsWith("\uFEFF") ? content.substring(1) : content);
      case FILE ->
          begin(Entity.RESOURCE, resource.key())
              .set("resourceId", resource.id())
              .set("resourceName", resource.resource().name())
              .set("version", resource.version())
              .set("versionTag", resource.versionTag().isEmpty() ? null : resource.versionTag())
              .set("tenantId", resource.tenantId())
              .set("content", content);
    }
  }

  private void deleted(DeployedResource resource) {
    switch (resource.kind()) {
      case DECISION_REQUIREMENTS -> batch.remove(Entity.DECISION_REQUIREMENTS, resource.key());
      case FORM -> batch.remove(Entity.FORM, resource.key());
      case FILE -> batch.remove(Entity.RESOURCE, resource.key());
    }
  }
}
