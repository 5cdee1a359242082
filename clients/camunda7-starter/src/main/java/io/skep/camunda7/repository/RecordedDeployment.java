package io.skep.camunda7.repository;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.DeployedFile;
import io.skep.camunda7.deployment.DeploymentRecord;
import io.skep.camunda7.deployment.Originals;
import io.skep.camunda7.query.Values;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A `Deployment` that a starter has made.
final class RecordedDeployment {
  private final Definitions definitions;
  private final Originals.Recorded entry;

  RecordedDeployment(Definitions definitions, Originals.Recorded entry) {
    this.definitions = definitions;
    this.entry = entry;
  }

  /// Returns the engine's `DeploymentWithDefinitions`, which extends `Deployment`.
  Object proxy() {
    return definitions.cluster.api.proxy("engine.repository.DeploymentWithDefinitions", this);
  }

  DeploymentRecord record() {
    return definitions.call(() -> definitions.originals.record(entry));
  }

  public String getId() {
    return Long.toString(entry.key());
  }

  public @Nullable String getName() {
    return record().name();
  }

  public @Nullable String getSource() {
    return record().source();
  }

  public @Nullable String getTenantId() {
    return Values.tenant(definitions.client.tenantOrDefault());
  }

  public @Nullable Date getDeploymentTime() {
    JsonNode file = definitions.cluster.get("deployed-files", Long.toString(entry.recordKey()));
    if (file != null) return Values.date(new DeployedFile(file).deploymentTime());
    throw definitions.cluster.missing("Expected the deployment '%s', but it is deleted", getId());
  }

  /// Returns null if there are none, as Camunda 7 does.
  public @Nullable List<Object> getDeployedProcessDefinitions() {
    return members(new ProcessVersionSearch(definitions));
  }

  /// Returns null if there are none, as Camunda 7 does.
  public @Nullable List<Object> getDeployedDecisionDefinitions() {
    return members(new DecisionVersionSearch(definitions));
  }

  public @Nullable List<Object> getDeployedCaseDefinitions() {
    return null;
  }

  private @Nullable List<Object> members(VersionSearch<?> search) {
    search.deploymentId(getId());
    List<Object> found = search.list();
    return found.isEmpty() ? null : found;
  }
}
