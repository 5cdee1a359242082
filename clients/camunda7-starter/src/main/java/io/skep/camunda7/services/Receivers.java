package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.CreateProcessInstanceRequest;
import io.skep.api.model.MessageDelivery;
import io.skep.api.model.PendingMessageReceiver;
import io.skep.spring.client.SkepException;
import io.skep.spring.transaction.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The criteria of a message. Skep selects the receivers by them. This class adds what only the
/// application knows: the instances that have commands in its outbox.
///
/// @param instanceId the application's ID of an instance, or its key
/// @param variables values in the scope of the instance
record Receivers(
    Cluster cluster,
    String messageName,
    String tenantId,
    @Nullable String instanceId,
    @Nullable String businessKey,
    Map<String, JsonNode> variables) {

  /// An instance that may wait for the message later.
  record Expected(String id, @Nullable String businessId) {}

  boolean hasCriteria() {
    return instanceId != null || businessKey != null || !variables.isEmpty();
  }

  /// Returns the filter of a delivery.
  Map<String, Object> filter() {
    var filter = new LinkedHashMap<String, Object>();
    if (instanceId != null) filter.put("processInstanceKey", instanceId);
    if (businessKey != null) filter.put("businessId", businessKey);
    if (!variables.isEmpty()) filter.put("variables", variables);
    return filter;
  }

  /// Returns the same criteria for one instance.
  Receivers only(String id) {
    return new Receivers(cluster, messageName, tenantId, id, businessKey, variables);
  }

  /// Asks Skep what the message would do.
  ///
  /// @param mode `ONE`, `ALL` or `START`
  /// @param waits whether Skep waits for instances that have work under way
  MessageDelivery plan(String mode, boolean waits) {
    var request =
        Map.of("name", messageName, "tenantId", tenantId, "mode", mode, "filter", filter());
    try {
      return cluster.receivers.ofMessage(request, waits);
    } catch (SkepException e) {
      String reason = String.valueOf(e.getMessage());
      throw (RuntimeException)
          (e.hasCode("AMBIGUOUS_RECEIVER")
              ? cluster.api.create(
                  "engine.MismatchingMessageCorrelationException", messageName, reason)
              : cluster.api.create("engine.ProcessEngineException", reason, e));
    }
  }

  /// Returns the selected instances whose starts have not been sent.
  List<Expected> unstarted() {
    List<@Nullable Command> starts = new ArrayList<>();
    if (instanceId != null) starts.add(cluster.outbox.pendingStart(instanceId));
    else if (businessKey != null) starts.addAll(cluster.outbox.pendingStarts(businessKey));
    else
      cluster.outbox.uncommitted().stream()
          .map(Command::instanceId)
          .filter(id -> id != null && cluster.outbox.isUncommitted(id))
          .distinct()
          .forEach(id -> starts.add(cluster.outbox.pendingStart(id)));
    var expected = new ArrayList<Expected>();
    for (Command start : starts)
      if (start != null && matches(start))
        expected.add(new Expected(Objects.requireNonNull(start.instanceId()), start.businessId()));
    return expected;
  }

  private boolean matches(Command start) {
    var request = new CreateProcessInstanceRequest(start.body());
    JsonNode given = request.variables();
    return request.tenantId().equals(tenantId)
        && (businessKey == null || businessKey.equals(start.businessId()))
        && variables.entrySet().stream()
            .allMatch(
                each -> given.path(each.getKey()).toString().equals(each.getValue().toString()));
  }

  /// Returns those of a plan's pending instances that have unsent commands or, if `orJobs` is set,
  /// work under way.
  List<Expected> expectedIn(MessageDelivery plan, boolean orJobs) {
    var expected = new ArrayList<Expected>();
    for (PendingMessageReceiver each : plan.pendingInstances()) {
      String id = cluster.idOf(Long.parseLong(each.processInstanceKey()));
      String businessId = each.hasBusinessId() ? each.businessId() : null;
      if ((orJobs && each.isBusy()) || cluster.outbox.hasPending(id, businessId))
        expected.add(new Expected(id, businessId));
    }
    return expected;
  }
}
