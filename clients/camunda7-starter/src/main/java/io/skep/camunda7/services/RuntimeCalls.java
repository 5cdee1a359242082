package io.skep.camunda7.services;

import io.skep.api.model.ElementInstance;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.model.Gate;
import io.skep.spring.transaction.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The `RuntimeService`.
public final class RuntimeCalls extends VariableCalls {
  private final Set<List<String>> deployed = ConcurrentHashMap.newKeySet();

  RuntimeCalls(Cluster cluster) {
    super(cluster);
  }

  @Override
  Scope scope(String executionId) {
    return Scope.of(cluster, executionId);
  }

  private Instantiation byKey(String key) {
    return new Instantiation(
        cluster, deployed, cluster.required("a process definition key", key), null);
  }

  private Instantiation byId(String id) {
    String key = cluster.definitionKeyOf(cluster.required("a process definition ID", id));
    return new Instantiation(cluster, deployed, null, key);
  }

  public Object createProcessInstanceByKey(String key) {
    return cluster.api.proxy("engine.runtime.ProcessInstantiationBuilder", byKey(key));
  }

  public Object createProcessInstanceById(String id) {
    return cluster.api.proxy("engine.runtime.ProcessInstantiationBuilder", byId(id));
  }

  public Object startProcessInstanceByKey(String key) {
    return startProcessInstanceByKey(key, null, null);
  }

  public Object startProcessInstanceByKey(String key, @Nullable String businessKey) {
    return startProcessInstanceByKey(key, businessKey, null);
  }

  public Object startProcessInstanceByKey(String key, @Nullable Map<String, ?> variables) {
    return startProcessInstanceByKey(key, null, variables);
  }

  public Object startProcessInstanceByKey(
      String key, @Nullable String businessKey, @Nullable Map<String, ?> variables) {
    return byKey(key).businessKey(businessKey).setVariables(variables).execute();
  }

  public Object startProcessInstanceById(String id) {
    return startProcessInstanceById(id, null, null);
  }

  public Object startProcessInstanceById(String id, @Nullable String businessKey) {
    return startProcessInstanceById(id, businessKey, null);
  }

  public Object startProcessInstanceById(String id, @Nullable Map<String, ?> variables) {
    return startProcessInstanceById(id, null, variables);
  }

  public Object startProcessInstanceById(
      String id, @Nullable String businessKey, @Nullable Map<String, ?> variables) {
    return byId(id).businessKey(businessKey).setVariables(variables).execute();
  }

  public Object startProcessInstanceByMessage(String name) {
    return startProcessInstanceByMessage(name, null, null);
  }

  public Object startProcessInstanceByMessage(String name, @Nullable String businessKey) {
    return startProcessInstanceByMessage(name, businessKey, null);
  }

  public Object startProcessInstanceByMessage(String name, @Nullable Map<String, ?> variables) {
    return startProcessInstanceByMessage(name, null, variables);
  }

  public Object startProcessInstanceByMessage(
      String name, @Nullable String businessKey, @Nullable Map<String, ?> variables) {
    return message(name, businessKey).setVariables(variables).correlateStartMessage();
  }

  private Correlation message(String name, @Nullable String businessKey) {
    var message = new Correlation(cluster, name);
    return businessKey == null ? message : message.processInstanceBusinessKey(businessKey);
  }

  public Object createMessageCorrelation(String name) {
    return cluster.api.proxy("engine.runtime.MessageCorrelationBuilder", message(name, null));
  }

  public void correlateMessage(String name) {
    correlateMessage(name, null, null, null);
  }

  public void correlateMessage(String name, @Nullable String businessKey) {
    correlateMessage(name, businessKey, null, null);
  }

  public void correlateMessage(String name, @Nullable Map<String, ?> keys) {
    correlateMessage(name, null, keys, null);
  }

  public void correlateMessage(
      String name, @Nullable String businessKey, @Nullable Map<String, ?> variables) {
    correlateMessage(name, businessKey, null, variables);
  }

  public void correlateMessage(
      String name, @Nullable Map<String, ?> keys, @Nullable Map<String, ?> variables) {
    correlateMessage(name, null, keys, variables);
  }

  public void correlateMessage(
      String name,
      @Nullable String businessKey,
      @Nullable Map<String, ?> keys,
      @Nullable Map<String, ?> variables) {
    message(name, businessKey)
        .processInstanceVariablesEqual(keys)
        .setVariables(variables)
        .correlate();
  }

  public void messageEventReceived(String name, String executionId) {
    messageEventReceived(name, executionId, null);
  }

  public void messageEventReceived(
      String name, String executionId, @Nullable Map<String, ?> variables) {
    message(name, null).processInstanceId(executionId).setVariables(variables).correlate();
  }

  public Object createSignalEvent(String name) {
    return cluster.api.proxy(
        "engine.runtime.SignalEventReceivedBuilder", new Signal(cluster, name));
  }

  public void signalEventReceived(String name) {
    signalEventReceived(name, null);
  }

  public void signalEventReceived(String name, @Nullable Map<String, ?> variables) {
    new Signal(cluster, name).setVariables(variables).send();
  }

  public Object createProcessInstanceQuery() {
    return new InstanceSearch(cluster).proxy();
  }

  public Object createExecutionQuery() {
    return cluster.api.proxy("engine.runtime.ExecutionQuery", new ExecutionSearch(cluster));
  }

  public Object createEventSubscriptionQuery() {
    return cluster.api.proxy(
        "engine.runtime.EventSubscriptionQuery", new SubscriptionSearch(cluster));
  }

  public Object createVariableInstanceQuery() {
    return cluster.api.proxy("engine.runtime.VariableInstanceQuery", new VariableSearch(cluster));
  }

  public Object createIncidentQuery() {
    return cluster.api.proxy("engine.runtime.IncidentQuery", new IncidentSearch(cluster));
  }

  public void deleteProcessInstance(String id, @Nullable String reason) {
    HistoryMarks.beforeDeletion(cluster, id, reason);
    change(id, Command::cancel);
  }

  public void suspendProcessInstanceById(String id) {
    change(id, Command::suspend);
  }

  public void activateProcessInstanceById(String id) {
    change(id, Command::resume);
  }

  private void change(String id, Function<String, Command> command) {
    Scope scope = scope(id);
    cluster.send(scope.order(command.apply(scope.instance())));
  }

  public List<String> getActiveActivityIds(String executionId) {
    String id = cluster.required("an execution ID", executionId);
    cluster.beforeQuery(Read.ofProgress("RuntimeService.getActiveActivityIds", id));
    Scope scope = scope(executionId);
    return Activity.leaves(Activity.activeIn(cluster, scope.instance(), scope.tenantId())).stream()
        .map(ElementInstance::elementId)
        .map(Gate::activityOf)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /// Returns null if the instance is not running.
  public @Nullable Object getActivityInstance(String instanceId) {
    String id = cluster.required("a process instance ID", instanceId);
    cluster.beforeQuery(Read.ofProgress("RuntimeService.getActivityInstance", id));
    ProcessInstance instance = cluster.instanceAround(instanceId);
    return instance == null || !Instance.isRunning(instance.json())
        ? null
        : Activity.treeOf(cluster, instance);
  }
}
