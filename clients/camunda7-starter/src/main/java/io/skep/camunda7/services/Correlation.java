package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.spring.transaction.Command;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A `MessageCorrelationBuilder`.
///
/// In Camunda 7 the sender selects the receiver, and in Skep the model defines a correlation key.
/// This class finds the selected subscription and sends the message with that subscription's key.
public final class Correlation {
  private static final String SUBSCRIPTIONS = "message-subscriptions";

  private final Cluster cluster;
  private final String name;
  private final Map<String, JsonNode> payload = new LinkedHashMap<>();
  private final List<Map<String, String>> conditions = new ArrayList<>();
  private @Nullable String businessKey;
  private @Nullable String instanceId;
  private @Nullable String tenantId;
  private boolean onlyStarts;

  Correlation(Cluster cluster, @Nullable String name) {
    this.cluster = cluster;
    this.name = cluster.required("a message name", name);
  }

  public Correlation processInstanceBusinessKey(String key) {
    businessKey = cluster.required("a business key", key);
    return this;
  }

  public Correlation processInstanceId(String id) {
    instanceId = cluster.required("a process instance ID", id);
    return this;
  }

  public Correlation processInstanceVariableEquals(String variable, @Nullable Object value) {
    conditions.add(Map.of("name", variable, "value", cluster.jsonText(value)));
    return this;
  }

  public Correlation processInstanceVariablesEqual(@Nullable Map<String, ?> values) {
    if (values != null) values.forEach(this::processInstanceVariableEquals);
    return this;
  }

  public Correlation setVariable(String variable, @Nullable Object value) {
    return setVariables(
        Collections.singletonMap(cluster.required("a variable name", variable), value));
  }

  public Correlation setVariables(@Nullable Map<String, ? extends @Nullable Object> values) {
    payload.putAll(cluster.json(values));
    return this;
  }

  public Correlation tenantId(String id) {
    tenantId = cluster.required("a tenant ID", id);
    return this;
  }

  public Correlation withoutTenantId() {
    return tenantId(Cluster.DEFAULT_TENANT);
  }

  public Correlation startMessageOnly() {
    onlyStarts = true;
    return this;
  }

  public void correlate() {
    correlateWithResult();
  }

  public void correlateExclusively() {
    correlateWithResult();
  }

  public Object correlateWithResult() {
    List<Object> results = deliver(false);
    if (results.isEmpty()) throw mismatch("No process definition or execution matches");
    return results.get(0);
  }

  public void correlateAll() {
    correlateAllWithResult();
  }

  public List<Object> correlateAllWithResult() {
    return deliver(true);
  }

  public Object correlateStartMessage() {
    JsonNode event = startEvent();
    if (event == null) throw mismatch("No process definition matches");
    return start(event);
  }

  private List<Object> deliver(boolean toAll) {
    if (!onlyStarts) {
      LastWrite.settle(cluster, instanceId, businessKey);
      Receivers selected = Receivers.select(cluster, instanceId, businessKey, conditions, tenantId);
      // In this order, an instance that reaches its wait state meanwhile is seen by one of the two.
      List<JsonNode> waiting = selected.subscriptions(name);
      Receivers.Moving moving = waiting.isEmpty() ? selected.moving() : null;
      if (waiting.isEmpty()) waiting = selected.subscriptions(name);
      if (waiting.size() > 1 && !toAll)
        throw mismatch("Expected one execution, but %d match".formatted(waiting.size()));
      if (!waiting.isEmpty()) return sendTo(waiting);
      if (moving != null && (instanceId != null || startEvent() == null))
        return sendWhenWaiting(moving);
    }
    JsonNode event = instanceId == null ? startEvent() : null;
    return event == null ? List.of() : List.of(result("ProcessDefinition", start(event)));
  }

  /// Skep delivers one message to one instance of each process that waits with its key.
  private List<Object> sendTo(List<JsonNode> waiting) {
    Map<List<String>, List<JsonNode>> byKey = new LinkedHashMap<>();
    for (JsonNode each : waiting) {
      var key = List.of(each.path("tenantId").asText(), each.path("correlationKey").asText());
      byKey.computeIfAbsent(key, absent -> new ArrayList<>()).add(each);
    }
    byKey.forEach((key, selected) -> requireNoOthers(key.get(0), key.get(1), selected.size()));
    byKey.forEach(
        (key, selected) -> {
          Map<String, Integer> byProcess = new LinkedHashMap<>();
          int sent = 0;
          for (JsonNode each : selected) {
            if (byProcess.merge(each.path("processDefinitionId").asText(), 1, Integer::sum) <= sent)
              continue;
            sent++;
            Map<String, JsonNode> values =
                Scope.replacing(cluster, each.path("elementInstanceKey").asText(), payload);
            Command message =
                Command.correlate(name, key.get(1), values).with("tenantId", key.get(0));
            send(message.orderedBy(cluster.instanceIdOf(each), Cluster.text(each, "businessId")));
          }
        });
    return waiting.stream().map(each -> result(() -> cluster.instanceIdOf(each))).toList();
  }

  private void requireNoOthers(String tenant, String key, int selected) {
    Map<String, ?> filter =
        Map.of("messageName", name, "correlationKey", key, "tenantId", tenant, "isOpen", true);
    if (cluster.count(SUBSCRIPTIONS, filter) > selected)
      throw cluster.failure(
          "Expected only the selected instance to wait for the message '%s' with the correlation key '%s', but others do too. Give the message a correlation key that identifies one instance",
          name, key);
  }

  private List<Object> sendWhenWaiting(Receivers.Moving receiver) {
    Map<String, JsonNode> values = Scope.replacing(cluster, receiver.id(), payload);
    Command message = Command.correlate(name, null, values).with("tenantId", receiver.tenantId());
    // A business key also selects the instances that this one will call.
    boolean byBusinessKey = instanceId == null && conditions.isEmpty();
    try {
      cluster.send(message.orderedBy(byBusinessKey ? null : receiver.id(), receiver.businessId()));
    } catch (RuntimeException e) {
      if (Cluster.isRejection(e, 404)) return List.of();
      throw e;
    }
    return List.of(result(receiver::id));
  }

  private void send(Command message) {
    try {
      cluster.send(message);
    } catch (RuntimeException e) {
      throw Cluster.isRejection(e, 404) ? mismatch("The execution no longer waits") : e;
    }
  }

  private @Nullable JsonNode startEvent() {
    Map<String, ?> filter =
        Map.of(
            "messageName",
            name,
            "messageSubscriptionType",
            "START_EVENT",
            "tenantId",
            cluster.tenantOr(tenantId));
    return cluster.first(SUBSCRIPTIONS, filter);
  }

  private Object start(JsonNode event) {
    var values =
        cluster.startVariables.addTo(payload, null, Cluster.text(event, "processDefinitionKey"));
    Command start =
        Command.startByMessage(name, values)
            .with("businessId", businessKey)
            .with("tenantId", tenantId);
    return Instance.started(cluster, cluster.send(start).id(), businessKey, () -> event);
  }

  private Object result(Supplier<String> receiverId) {
    return result(
        "Execution", cluster.api.proxy("engine.runtime.Execution", new Receiver(receiverId)));
  }

  private Object result(String type, Object execution) {
    Object constant =
        cluster.api.callStatic("engine.runtime.MessageCorrelationResultType", "valueOf", type);
    return cluster.api.proxy(
        "engine.runtime.MessageCorrelationResult",
        new Result(constant, execution, type.equals("ProcessDefinition")));
  }

  private RuntimeException mismatch(String reason) {
    return (RuntimeException)
        cluster.api.create("engine.MismatchingMessageCorrelationException", name, reason);
  }

  /// A `MessageCorrelationResult`.
  public record Result(Object type, Object execution, boolean hasStarted) {
    public Object getResultType() {
      return type;
    }

    public @Nullable Object getExecution() {
      return hasStarted ? null : execution;
    }

    public @Nullable Object getProcessInstance() {
      return hasStarted ? execution : null;
    }
  }

  /// The `Execution` that has received a message.
  public record Receiver(Supplier<String> instanceId) {
    public String getId() {
      return instanceId.get();
    }

    public String getProcessInstanceId() {
      return instanceId.get();
    }
  }
}
