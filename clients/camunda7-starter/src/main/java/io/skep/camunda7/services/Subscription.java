package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.MessageSubscription;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.WaitReason;
import io.skep.api.model.WaitReasonList;
import io.skep.api.model.WaitState;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.model.ProcessTraits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An `EventSubscription`.
public final class Subscription implements ItemQuery.Item {
  static final String MESSAGE = "message";
  static final String SIGNAL = "signal";
  static final String CONDITIONAL = "conditional";

  /// Null for the start event of a process.
  final @Nullable ProcessInstance instance;

  /// The key of the waiting element instance, or else of the process definition.
  final String ownerKey;

  private final Cluster cluster;
  private final String type;
  private final Supplier<@Nullable String> name;
  private final String eventId;
  private final @Nullable String tenantId;

  /// @param owner the instance, or for a start event anything that has the tenant
  Subscription(
      Cluster cluster,
      String type,
      Supplier<@Nullable String> name,
      String eventId,
      String ownerKey,
      JsonNode owner,
      boolean isStart) {
    this.cluster = cluster;
    this.type = type;
    this.name = name;
    this.eventId = eventId;
    this.ownerKey = ownerKey;
    instance = isStart ? null : new ProcessInstance(owner);
    tenantId = Cluster.tenantOf(owner);
  }

  /// Returns the open subscriptions of these instances for messages.
  static List<Subscription> forMessages(
      Cluster cluster, List<ProcessInstance> instances, Map<String, Object> tenants) {
    var byKey = new HashMap<String, ProcessInstance>();
    instances.forEach(each -> byKey.put(each.processInstanceKey(), each));
    var filter = new HashMap<>(tenants);
    filter.put("isOpen", true);
    var found = new ArrayList<Subscription>();
    for (JsonNode each :
        cluster.searchByKeys(
            "message-subscriptions", "processInstanceKey", byKey.keySet(), filter)) {
      var open = new MessageSubscription(each);
      ProcessInstance instance = byKey.get(open.processInstanceKey());
      if (instance != null)
        found.add(
            new Subscription(
                cluster,
                MESSAGE,
                open::messageName,
                open.elementId(),
                open.elementInstanceKey(),
                instance.json(),
                false));
    }
    return found;
  }

  /// Returns the subscriptions of these instances for signals and conditions. No search has those
  /// of boundary events, so this takes a request for each instance whose model has such events.
  static List<Subscription> forSignalsAndConditions(
      Cluster cluster, List<ProcessInstance> instances) {
    var found = new ArrayList<Subscription>();
    for (ProcessInstance instance : instances) {
      ProcessTraits model = cluster.models.of(instance);
      if (model.signals().isEmpty() && model.conditions().isEmpty()) continue;
      JsonNode response =
          cluster.get("process-instances", instance.processInstanceKey(), "/wait-reasons");
      if (response == null) continue;
      var reasons = new WaitReasonList(response);
      if (reasons.isTruncated())
        throw new UnsupportedCallException(
            "A query for the signals and conditions of so large an instance",
            "Use POST /v2/element-instances/wait-states/search.");
      for (WaitReason each : reasons.items()) {
        boolean isSignal = each.code().equals("SIGNAL");
        if (!isSignal && !each.code().equals("CONDITION")) continue;
        Supplier<@Nullable String> name =
            () -> isSignal ? signalName(cluster, instance, each) : null;
        found.add(
            new Subscription(
                cluster,
                isSignal ? SIGNAL : CONDITIONAL,
                name,
                each.eventId(),
                each.elementInstanceKey(),
                instance.json(),
                false));
      }
    }
    return found;
  }

  private static String signalName(Cluster cluster, ProcessInstance instance, WaitReason reason) {
    String name = cluster.models.of(instance).signals().getOrDefault(reason.eventId(), "=");
    if (!name.startsWith("=")) return name;
    Map<String, ?> filter =
        Map.of(
            "tenantId",
            instance.tenantId(),
            "elementInstanceKey",
            reason.elementInstanceKey(),
            "elementId",
            reason.eventId(),
            "waitStateType",
            "SIGNAL");
    JsonNode state = cluster.first("element-instances/wait-states", filter);
    if (state != null) return new WaitState(state).details().signalName();
    throw new UnsupportedCallException(
        "Reading the signal name that an expression gives the event '%s'"
            .formatted(reason.eventId()),
        "Select the subscription by its activity ID.");
  }

  public String getId() {
    return ownerKey + ":" + eventId;
  }

  public String getEventType() {
    return type;
  }

  public @Nullable String getEventName() {
    return name.get();
  }

  public @Nullable String getExecutionId() {
    if (instance == null) return null;
    return ownerKey.equals(instance.processInstanceKey()) ? getProcessInstanceId() : ownerKey;
  }

  @Override
  public @Nullable String getProcessInstanceId() {
    return instance == null ? null : cluster.instanceIdOf(instance.json());
  }

  public String getActivityId() {
    return eventId;
  }

  @Override
  public @Nullable String getTenantId() {
    return tenantId;
  }
}
