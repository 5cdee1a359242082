package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ProcessDefinition;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.spring.client.SkepException;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Receipt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A `ProcessInstantiationBuilder`.
public final class Instantiation {
  private final Cluster cluster;
  private final Set<List<String>> deployed;
  private final @Nullable String processId;
  private final @Nullable String definitionKey;
  private final Map<String, @Nullable Object> variables = new LinkedHashMap<>();
  private final List<Map<String, String>> instructions = new ArrayList<>();
  private @Nullable String businessKey;
  private @Nullable String tenantId;

  /// @param deployed tenants and IDs of processes that are known to exist, so that their starts can
  ///   commit while Skep is unavailable
  Instantiation(
      Cluster cluster,
      Set<List<String>> deployed,
      @Nullable String processId,
      @Nullable String definitionKey) {
    this.cluster = cluster;
    this.deployed = deployed;
    this.processId = processId;
    this.definitionKey = definitionKey;
  }

  public Instantiation businessKey(@Nullable String key) {
    businessKey = key;
    return this;
  }

  public Instantiation processDefinitionTenantId(String id) {
    tenantId = id;
    return this;
  }

  public Instantiation processDefinitionWithoutTenantId() {
    return processDefinitionTenantId(Cluster.DEFAULT_TENANT);
  }

  public Instantiation setVariable(String name, @Nullable Object value) {
    variables.put(cluster.required("a variable name", name), value);
    return this;
  }

  public Instantiation setVariables(@Nullable Map<String, ?> values) {
    if (values != null) variables.putAll(cluster.variables.withTypes(values));
    return this;
  }

  public Instantiation startBeforeActivity(String activityId) {
    instructions.add(Map.of("elementId", cluster.required("an activity ID", activityId)));
    return this;
  }

  public Object execute() {
    var values = cluster.startVariables.addTo(cluster.json(variables), processId, definitionKey);
    Command start =
        Command.start(String.valueOf(processId), values)
            .with("businessId", businessKey)
            .with("tenantId", tenantId)
            .with("startInstructions", instructions.isEmpty() ? null : instructions);
    if (definitionKey != null)
      start =
          start
              .with("processDefinitionId", null)
              .with("processDefinitionKey", definitionKey)
              .with("tenantId", new ProcessDefinition(definition()).tenantId());
    else if (cluster.outbox.wouldStore()) requireDeployed();
    Receipt receipt = cluster.send(start);
    JsonNode response = receipt.response();
    return Instance.started(
        cluster, receipt.id(), businessKey, response == null ? this::definition : () -> response);
  }

  public Object executeWithVariablesInReturn() {
    if (!cluster.outbox.wouldStore()) return execute();
    throw new UnsupportedCallException(
        "ProcessInstantiationBuilder.executeWithVariablesInReturn inside a transaction",
        "The instance starts when the transaction commits. Call execute, and read the variables after the commit.");
  }

  /// Rolls the transaction back for a wrong process ID, instead of leaving a rejected command.
  private void requireDeployed() {
    List<String> process = List.of(cluster.tenantOr(tenantId), String.valueOf(processId));
    if (deployed.contains(process)) return;
    try {
      definition();
      deployed.add(process);
    } catch (RuntimeException e) {
      if (!(e.getCause() instanceof SkepException cause && cause.isTransient())) throw e;
    }
  }

  private JsonNode definition() {
    JsonNode found =
        definitionKey != null
            ? cluster.get("process-definitions", definitionKey)
            : cluster.first(
                "process-definitions",
                Map.of(
                    "processDefinitionId", String.valueOf(processId),
                    "tenantId", cluster.tenantOr(tenantId),
                    "isLatestVersion", true));
    if (found != null) return found;
    throw cluster.missing(
        "Expected a deployed process definition '%s', but there is none",
        String.valueOf(definitionKey != null ? definitionKey : processId));
  }
}
