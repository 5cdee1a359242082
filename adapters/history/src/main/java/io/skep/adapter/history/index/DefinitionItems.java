package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.DefinitionFiles;
import io.skep.adapter.history.store.EventProperties;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceNames;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ResourceFields;
import io.skep.domain.view.TargetTime;
import io.skep.domain.view.value.ProcessDefinitionState;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Indexes deployed resources. A deleted process keeps its row, because its instances refer to it.
final class DefinitionItems {
  private static final Logger LOG = LoggerFactory.getLogger(DefinitionItems.class);

  private final Batch batch;
  private final ProcessReader reader;

  /// The file of the last deployed process, which the next one may have too.
  private @Nullable ReadFile last;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record ReadFile(
      byte[] content,
      ModelDescription description,
      String xml,
      @Nullable String bytes,
      String hash) {}

  DefinitionItems(Batch batch, ProcessReader reader) {
    this.batch = batch;
    this.reader = reader;
  }

  /// Releases the last file, at the end of a turn.
  void forgetFile() {
    last = null;
  }

  void apply(DeploymentEvent event) {
    switch (event) {
      case DeploymentEvent.ProcessDeployed(ProcessDefinition definition) -> deployed(definition);
      case DeploymentEvent.ProcessDeleted(ProcessDefinition definition, int running) ->
          batch
              .change(Entity.PROCESS_DEFINITION, definition.key())
              .set(
                  ProcessDefinitionFields.STATE,
                  running > 0 ? ProcessDefinitionState.DRAINING : ProcessDefinitionState.DELETED);
      case DeploymentEvent.DecisionDeployed(
              DeployedDecision decision,
              DeployedResource requirements) ->
          deployed(decision, requirements);
      case DeploymentEvent.DecisionDeleted(DeployedDecision decision, _) ->
          batch.remove(Entity.DECISION_DEFINITION, decision.key());
      case DeploymentEvent.VersionDeployed(DeployedResource resource) -> deployed(resource);
      case DeploymentEvent.VersionDeleted(DeployedResource resource) -> deleted(resource);
      case DeploymentEvent.FilesWithheld files -> setDeploymentKey(files);
      case DeploymentEvent.ResourcesDeployed _,
          DeploymentEvent.ResourceDeleted _,
          DeploymentEvent.StartSubscriptionOpened _,
          DeploymentEvent.StartSubscriptionClosed _,
          DeploymentEvent.DistributionStarted _,
          DeploymentEvent.DistributionAcknowledged _,
          DeploymentEvent.DistributionEnded _ -> {}
    }
  }

  private ReadFile read(Resource resource) {
    byte[] content = resource.content();
    if (last != null && Arrays.equals(last.content, content)) return last;
    ModelDescription description = reader.describe(content);
    // The engine has accepted the file, so only names are lost.
    if (!description.problem().isEmpty())
      LOG.warn(
          "Could not read the names of elements in '{}': {}",
          resource.name(),
          description.problem());
    String xml = reader.text(resource);
    String bytes = DeploymentFacts.bytesUnless(xml, content);
    last =
        new ReadFile(
            content, description, xml, bytes, DefinitionFiles.hash(bytes == null ? xml : bytes));
    return last;
  }

  private void deployed(ProcessDefinition definition) {
    var resource = definition.deployed().resource();
    ReadFile read = read(resource);
    ModelDescription file = read.description;
    String versionTag = definition.model().versionTag();
    String startFormId = file.forms().startFormIds().get(definition.bpmnProcessId());
    String eventProperties =
        definition.sharesFile()
            ? EventProperties.ofProcess(definition.bpmnProcessId(), file)
            : EventProperties.of(read.xml, () -> file);
    Row row =
        batch
            .begin(Entity.PROCESS_DEFINITION, definition.key())
            .set(ProcessDefinitionFields.PROCESS_DEFINITION_ID, definition.bpmnProcessId())
            .set(ProcessDefinitionFields.NAME, file.names().get(definition.bpmnProcessId()))
            .set(ProcessDefinitionFields.VERSION, definition.version())
            .set(ProcessDefinitionFields.VERSION_TAG, versionTag.isEmpty() ? null : versionTag)
            .set(ProcessDefinitionFields.RESOURCE_NAME, resource.name())
            .set(ProcessDefinitionFields.HAS_START_FORM, startFormId != null)
            .set(ProcessDefinitionFields.START_FORM_ID, startFormId)
            .set(ProcessDefinitionFields.STATE, ProcessDefinitionState.ACTIVE)
            .set(ProcessDefinitionFields.TENANT_ID, definition.tenantId())
            .set(ProcessDefinitionFields.DEPLOYMENT_KEY, definition.deploymentKey())
            .set(ProcessDefinitionFields.RULES, nameOf(definition.deployed().rules()))
            .set(ProcessDefinitionFields.HAS_EVENT_PROPERTIES, eventProperties != null)
            .set(ProcessDefinitionFields.EVENT_PROPERTIES, eventProperties);
    Long targetTimeMs = TargetTime.of(file, definition.bpmnProcessId());
    if (targetTimeMs != null) row.set(ProcessDefinitionFields.TARGET_TIME, targetTimeMs);
    if (definition.sharesFile()) {
      batch.share(new DefinitionFiles.Entry(read.hash, read.xml, read.bytes));
      row.set(row.table().column(Table.FILE_HASH), read.hash);
    } else {
      row.set(ProcessDefinitionFields.XML, read.xml)
          .set(ProcessDefinitionFields.DEPLOYMENT.bytes(), read.bytes);
    }
  }

  private void deployed(DeployedDecision decision, DeployedResource requirements) {
    batch
        .begin(Entity.DECISION_DEFINITION, decision.key())
        .set(DecisionDefinitionFields.DECISION_DEFINITION_ID, decision.id())
        .set(DecisionDefinitionFields.NAME, decision.name())
        .set(DecisionDefinitionFields.VERSION, decision.version())
        .set(DecisionDefinitionFields.DECISION_REQUIREMENTS_ID, requirements.id())
        .set(DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY, requirements.key())
        .set(DecisionDefinitionFields.DECISION_REQUIREMENTS_NAME, requirements.name())
        .set(DecisionDefinitionFields.DECISION_REQUIREMENTS_VERSION, requirements.version())
        .set(DecisionDefinitionFields.RULES, nameOf(requirements.rules()))
        .set(DecisionDefinitionFields.TENANT_ID, requirements.tenantId());
  }

  private void deployed(DeployedResource resource) {
    Resource file = resource.resource();
    switch (resource.kind()) {
      case DECISION_REQUIREMENTS ->
          batch
              .begin(Entity.DECISION_REQUIREMENTS, resource.key())
              .set(DecisionRequirementsFields.DECISION_REQUIREMENTS_ID, resource.id())
              .set(DecisionRequirementsFields.DECISION_REQUIREMENTS_NAME, resource.name())
              .set(DecisionRequirementsFields.VERSION, resource.version())
              .set(DecisionRequirementsFields.RESOURCE_NAME, resource.resource().name())
              .set(DecisionRequirementsFields.TENANT_ID, resource.tenantId())
              .set(DecisionRequirementsFields.DEPLOYMENT_KEY, resource.deploymentKey())
              .set(DecisionRequirementsFields.RULES, nameOf(resource.rules()))
              .set(DecisionRequirementsFields.XML, reader.text(file));
      case FORM ->
          batch
              .begin(Entity.FORM, resource.key())
              .set(FormFields.FORM_ID, resource.id())
              .set(FormFields.VERSION, resource.version())
              .set(FormFields.RESOURCE_NAME, resource.resource().name())
              .set(FormFields.TENANT_ID, resource.tenantId())
              .set(FormFields.DEPLOYMENT_KEY, resource.deploymentKey())
              .set(FormFields.SCHEMA, reader.text(file));
      case FILE ->
          batch
              .begin(Entity.RESOURCE, resource.key())
              .set(ResourceFields.RESOURCE_ID, resource.id())
              .set(ResourceFields.RESOURCE_NAME, resource.resource().name())
              .set(ResourceFields.VERSION, resource.version())
              .set(
                  ResourceFields.VERSION_TAG,
                  resource.versionTag().isEmpty() ? null : resource.versionTag())
              .set(ResourceFields.TENANT_ID, resource.tenantId())
              .set(ResourceFields.DEPLOYMENT_KEY, resource.deploymentKey())
              .set(ResourceFields.CONTENT, contentOf(file));
    }
  }

  /// Only a robot script is known to be text.
  private static String contentOf(Resource file) {
    boolean isScript = ResourceNames.ending(file.name()).equals("rpa");
    return new String(isScript ? SavedText.jsonInUtf8(file.content()) : file.content(), UTF_8);
  }

  private static @Nullable String nameOf(@Nullable ModelRules rules) {
    return rules == null ? null : rules.release();
  }

  /// Completes the rows of earlier releases. Each key has a row in one of the tables.
  private void setDeploymentKey(DeploymentEvent.FilesWithheld files) {
    for (long key : files.fileKeys()) {
      batch
          .change(Entity.DECISION_REQUIREMENTS, key)
          .set(DecisionRequirementsFields.DEPLOYMENT_KEY, files.key());
      batch.change(Entity.FORM, key).set(FormFields.DEPLOYMENT_KEY, files.key());
      batch.change(Entity.RESOURCE, key).set(ResourceFields.DEPLOYMENT_KEY, files.key());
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
