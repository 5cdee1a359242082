package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.UserTask;
import io.skep.api.model.Variable;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A `HistoricVariableInstance`.
final class PastVariable extends PastItem {
  private final Variable item;
  private final ObjectNode json;

  /// Creates a variable.
  ///
  /// @param type its type variable, if it has one
  PastVariable(Definitions definitions, Variable item, @Nullable Variable type) {
    super(definitions, item.processInstanceKey(), item.tenantId());
    this.item = item;
    json = SkepClient.json().createObjectNode();
    JsonNode value = Values.json(item.value());
    // Skep counts from 1, and Camunda 7 from 0.
    if (item.name().equals("loopCounter") && isLocal() && value.isInt())
      json.put(item.name(), value.asInt() - 1);
    else json.set(item.name(), value);
    if (type != null) json.set(type.name(), Values.json(type.value()));
  }

  /// Returns false for the variables of the starter and the converter.
  boolean isApplicationVariable() {
    String name = item.name();
    return VariableConverter.names(json).contains(name)
        && !name.equals(InstanceIds.VARIABLE)
        && !name.matches("_evaluated\\d+|_unused|_next_.*|_completed_.*")
        && !(isLocal() && name.equals("decisionResult"));
  }

  private boolean isLocal() {
    return !item.scopeKey().equals(instanceKey);
  }

  public String getId() {
    return item.variableKey();
  }

  public String getName() {
    return item.name();
  }

  public String getVariableName() {
    return getName();
  }

  public @Nullable Object getValue() {
    return cluster.variables.value(known(), getName());
  }

  public Object getTypedValue() {
    return Objects.requireNonNull(cluster.variables.typedValue(known(), getName()));
  }

  private ObjectNode known() {
    if (!getName().equals(LoopCounts.ALL) || !item.value().equals("null")) return json;
    throw new UnsupportedCallException(
        "Reading nrOfInstances of a sequential loop that has not run all items of an expression",
        "Put the collection into a variable.");
  }

  public String getTypeName() {
    return (String) EngineApi.get(EngineApi.get(getTypedValue(), "getType"), "getName");
  }

  public String getVariableTypeName() {
    return getTypeName();
  }

  public String getState() {
    return "CREATED";
  }

  /// A value that cannot be read causes an exception instead.
  public @Nullable String getErrorMessage() {
    return null;
  }

  public String getExecutionId() {
    return isLocal() ? item.scopeKey() : idOf(instanceKey);
  }

  public String getActivityInstanceId() {
    if (!isLocal()) return idOf(instanceKey);
    ElementInstance scope = element(item.scopeKey());
    String suffix = scope.type().equals("MULTI_INSTANCE_BODY") ? Activities.BODY : "";
    return activityInstanceId(scope.elementId() + suffix, item.scopeKey());
  }

  /// A task shares its scope with its execution, to which parameters and a loop's variables belong.
  public @Nullable String getTaskId() {
    if (!isLocal()) return null;
    List<JsonNode> tasks = search("user-tasks", Map.of("elementInstanceKey", item.scopeKey()));
    if (tasks.isEmpty()) return null;
    var task = new UserTask(tasks.get(0));
    SourceElement source =
        definitions
            .processFile("Reading the variables of a task", task.processDefinitionKey())
            .require(task.elementId());
    var names = new HashSet<String>();
    for (SourceElement each : source.find("extensionElements", "inputOutput", "inputParameter"))
      names.add(each.text("name"));
    for (SourceElement loop : source.find("multiInstanceLoopCharacteristics")) {
      names.addAll(List.of("loopCounter", loop.text("elementVariable")));
      loop.find("inputDataItem").forEach(each -> names.add(each.text("name")));
    }
    return names.contains(getName()) ? null : task.userTaskKey();
  }

  @Override
  public String toString() {
    return "HistoricVariableInstance[" + getName() + "]";
  }
}
