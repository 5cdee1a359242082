package io.skep.camunda7.repository;

import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.deployment.Originals;
import io.skep.camunda7.deployment.RuntimeDeployer;
import io.skep.camunda7.services.Cluster;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The `RepositoryService`. No command in the outbox changes definitions, so its reads do not wait
/// for any.
public final class RepositoryCalls {
  private final Definitions definitions;
  private final Cluster cluster;
  private final RuntimeDeployer deployer;

  public RepositoryCalls(Definitions definitions, RuntimeDeployer deployer) {
    this.definitions = definitions;
    this.cluster = definitions.cluster;
    this.deployer = deployer;
  }

  public Object createProcessDefinitionQuery() {
    return new ProcessVersionSearch(definitions).proxy();
  }

  public Object createDecisionDefinitionQuery() {
    return new DecisionVersionSearch(definitions).proxy();
  }

  public Object createDeploymentQuery() {
    return cluster.api.proxy(
        "engine.repository.DeploymentQuery", new DeploymentSearch(definitions));
  }

  public Object createDeployment() {
    return cluster.api.proxy(
        "engine.repository.DeploymentBuilder", new NewDeployment(definitions, deployer));
  }

  public Object getProcessDefinition(String id) {
    return definitions.proxy(definitions.deployedProcess(id));
  }

  public InputStream getProcessModel(String id) {
    String key = definitions.deployedProcess(id).processDefinitionKey();
    return definitions.processFile("Reading a BPMN model", key).open();
  }

  public Object getBpmnModelInstance(String id) {
    return cluster.api.callStatic("model.bpmn.Bpmn", "readModelFromStream", getProcessModel(id));
  }

  private String decisionKey(String id) {
    return cluster.definitionKeyOf(cluster.required("a decision definition ID", id));
  }

  public Object getDecisionDefinition(String id) {
    var search = new DecisionVersionSearch(definitions);
    search.decisionDefinitionId(id);
    Object found = search.singleResult();
    if (found != null) return found;
    throw cluster.api.exception(
        "engine.exception.NotFoundException",
        "Expected a deployed decision definition '%s', but there is none".formatted(id));
  }

  public InputStream getDecisionModel(String id) {
    return definitions.decisionFile("Reading a DMN model", decisionKey(id)).open();
  }

  public Object getDmnModelInstance(String id) {
    return cluster.api.callStatic("model.dmn.Dmn", "readModelFromStream", getDecisionModel(id));
  }

  private Map<String, byte[]> filesOf(String deploymentId) {
    Originals.Recorded entry =
        definitions.deployment(cluster.required("a deployment ID", deploymentId));
    return entry == null ? Map.of() : new RecordedDeployment(definitions, entry).record().files();
  }

  public List<String> getDeploymentResourceNames(String deploymentId) {
    return new ArrayList<>(filesOf(deploymentId).keySet());
  }

  public InputStream getResourceAsStream(String deploymentId, String name) {
    byte[] content = filesOf(deploymentId).get(cluster.required("a resource name", name));
    if (content != null) return new ByteArrayInputStream(content);
    throw cluster.api.exception(
        "engine.exception.DeploymentResourceNotFoundException",
        "Expected a resource '%s' in the deployment '%s', but there is none"
            .formatted(name, deploymentId));
  }

  public void deleteDeployment(String id) {
    deleteDeployment(id, false);
  }

  public void deleteDeploymentCascade(String id) {
    deleteDeployment(id, true);
  }

  public void deleteDeployment(String id, boolean cascades) {
    if (cluster.outbox.wouldStore())
      throw new UnsupportedCallException(
          "RepositoryService.deleteDeployment inside a transaction",
          "A rollback could not restore the deployment. Call it outside the transaction.");
    cluster.beforeRead("RepositoryService.deleteDeployment", true, null, null);
    Originals.Recorded entry = definitions.deployment(cluster.required("a deployment ID", id));
    if (entry != null) new Removal(definitions, entry).run(cascades);
  }
}
