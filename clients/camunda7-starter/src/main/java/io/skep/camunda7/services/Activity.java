package io.skep.camunda7.services;

import io.skep.api.model.ElementInstance;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.model.Gate;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An `ActivityInstance`: a process instance or an active element, with those inside it.
public final class Activity {
  private static final String TYPE = "engine.runtime.ActivityInstance";

  private final Cluster cluster;
  private final ProcessInstance instance;
  private final @Nullable Activity parent;

  /// Null for the process instance.
  private final @Nullable ElementInstance element;

  private final List<Activity> children = new ArrayList<>();

  private Activity(
      Cluster cluster,
      ProcessInstance instance,
      @Nullable Activity parent,
      @Nullable ElementInstance element) {
    this.cluster = cluster;
    this.instance = instance;
    this.parent = parent;
    this.element = element;
  }

  static List<ElementInstance> activeIn(Cluster cluster, String instanceKey, String tenantId) {
    Map<String, ?> filter =
        Map.of("tenantId", tenantId, "processInstanceKey", instanceKey, "state", "ACTIVE");
    return cluster.search("element-instances", filter).stream().map(ElementInstance::new).toList();
  }

  /// Returns the elements that contain none of the others.
  static List<ElementInstance> leaves(List<ElementInstance> elements) {
    Set<String> parents =
        elements.stream().map(ElementInstance::elementInstanceScopeKey).collect(Collectors.toSet());
    return elements.stream().filter(each -> !parents.contains(each.elementInstanceKey())).toList();
  }

  static Object treeOf(Cluster cluster, ProcessInstance instance) {
    var root = new Activity(cluster, instance, null, null);
    root.addChildren(
        activeIn(cluster, instance.processInstanceKey(), instance.tenantId()).stream()
            .filter(each -> !each.elementInstanceKey().equals(instance.processInstanceKey()))
            .collect(Collectors.groupingBy(ElementInstance::elementInstanceScopeKey)));
    return cluster.api.proxy(TYPE, root);
  }

  private void addChildren(Map<String, List<ElementInstance>> byScope) {
    for (ElementInstance each : byScope.getOrDefault(key(), List.of())) {
      var child = new Activity(cluster, instance, this, each);
      child.addChildren(byScope);
      children.add(child);
    }
  }

  private String key() {
    return element == null ? instance.processInstanceKey() : element.elementInstanceKey();
  }

  private Object array(String type, List<?> implementations) {
    Object array = Array.newInstance(cluster.api.type(type), implementations.size());
    for (int i = 0; i < implementations.size(); i++)
      Array.set(array, i, cluster.api.proxy(type, implementations.get(i)));
    return array;
  }

  public String getId() {
    return element == null ? getProcessInstanceId() : key();
  }

  public @Nullable String getParentActivityInstanceId() {
    return parent == null ? null : parent.getId();
  }

  public String getProcessInstanceId() {
    return cluster.instanceIdOf(instance.json());
  }

  public String getProcessDefinitionId() {
    return Cluster.definitionIdOf(instance.json());
  }

  public String getActivityId() {
    if (element == null) return getProcessDefinitionId();
    return Gate.activityOf(element.elementId())
        + (element.type().equals("MULTI_INSTANCE_BODY") ? "#multiInstanceBody" : "");
  }

  public @Nullable String getActivityName() {
    return Cluster.orNull(
        element == null ? instance.processDefinitionName() : element.elementName());
  }

  public String getActivityType() {
    if (element == null) return "processDefinition";
    return switch (element.type()) {
      case "USER_TASK" -> "userTask";
      case "SERVICE_TASK" -> "serviceTask";
      case "RECEIVE_TASK" -> "receiveTask";
      case "SEND_TASK" -> "sendTask";
      case "SCRIPT_TASK" -> "scriptTask";
      case "BUSINESS_RULE_TASK" -> "businessRuleTask";
      case "CALL_ACTIVITY" -> "callActivity";
      case "SUB_PROCESS", "EVENT_SUB_PROCESS" -> "subProcess";
      case "MULTI_INSTANCE_BODY" -> "multiInstanceBody";
      case "EVENT_BASED_GATEWAY" -> "eventBasedGateway";
      default ->
          throw new UnsupportedCallException(
              "ActivityInstance.getActivityType for an event", "Call getActivityId.");
    };
  }

  public Object getChildActivityInstances() {
    return array(TYPE, children);
  }

  public Object getActivityInstances(String activityId) {
    var found = new ArrayList<Activity>();
    collect(cluster.required("an activity ID", activityId), found);
    return array(TYPE, found);
  }

  private void collect(String activityId, List<Activity> found) {
    if (getActivityId().equals(activityId)) found.add(this);
    else children.forEach(each -> each.collect(activityId, found));
  }

  /// Skep has no asynchronous continuations.
  public Object getChildTransitionInstances() {
    return array("engine.runtime.TransitionInstance", List.of());
  }

  public Object getTransitionInstances(String activityId) {
    return getChildTransitionInstances();
  }

  public String[] getExecutionIds() {
    return new String[] {getId()};
  }

  private List<IncidentSearch.Found> incidents() {
    return IncidentSearch.of(cluster, List.of(instance)).stream()
        .filter(each -> each.elementKey().equals(key()))
        .toList();
  }

  public Object getIncidents() {
    return array("engine.runtime.Incident", incidents());
  }

  public String[] getIncidentIds() {
    return incidents().stream().map(IncidentSearch.Found::getId).toArray(String[]::new);
  }

  @Override
  public String toString() {
    return getActivityId() + "=>" + getId() + (children.isEmpty() ? "" : children);
  }
}
