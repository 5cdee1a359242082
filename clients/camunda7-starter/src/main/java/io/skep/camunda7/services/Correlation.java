package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.MessageDelivery;
import io.skep.api.model.MessageDeliveryStart;
import io.skep.api.model.MessageReceiver;
import io.skep.api.model.MessageToReceivers;
import io.skep.api.model.PendingMessageReceiver;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.services.Receivers.Expected;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Inbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A `MessageCorrelationBuilder`.
///
/// Skep plans the delivery in a dry run, so that a mismatch throws before the transaction commits.
/// A receiver that already waits gets the planned message. For one that is still on its way, the
/// outbox keeps the criteria, and repeats the dry run.
public final class Correlation {
  private static final Logger LOG = LoggerFactory.getLogger(Correlation.class);

  /// For how many possible receivers the types of replaced variables are looked up.
  private static final int MAX_TYPE_LOOKUPS = 10;

  private static final String SKIP_START_EVENTS = "skipStartEvents";

  private final Cluster cluster;
  private final String name;
  private final Map<String, JsonNode> payload = new LinkedHashMap<>();
  private final Map<String, JsonNode> conditions = new LinkedHashMap<>();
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
    conditions.put(
        cluster.required("a variable name", variable),
        cluster.json(Collections.singletonMap("value", value)).get("value"));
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
    MessageDelivery plan = planStart();
    if (!plan.hasStart()) throw mismatch("No process definition matches");
    return start(plan.start());
  }

  private MessageDelivery planStart() {
    return new Receivers(cluster, name, cluster.tenantOr(tenantId), null, null, Map.of())
        .plan("START", false);
  }

  private List<Object> deliver(boolean toAll) {
    // No instance has an empty business key.
    if (onlyStarts || "".equals(businessKey))
      return instanceId == null ? send(planStart(), cluster.tenantOr(tenantId)) : List.of();
    LastWrite.settle(cluster, instanceId, businessKey);
    Scope scope = instanceId == null ? null : Scope.find(cluster, instanceId);
    if (instanceId != null && scope == null) return List.of();
    var selected =
        new Receivers(
            cluster,
            name,
            tenantId == null && scope != null ? scope.tenantId() : cluster.tenantOr(tenantId),
            scope == null ? null : scope.instance(),
            businessKey,
            conditions);
    // Starts are read before the plan, so that one which is sent meanwhile is not missed.
    List<Expected> unstarted = selected.unstarted();
    if (scope != null && scope.start() != null) {
      if (!unstarted.isEmpty()) return sendLater(selected, unstarted, false);
      String key = cluster.keyOf(scope.instance());
      return key == null ? List.of() : deliver(selected.only(key), unstarted, toAll);
    }
    return deliver(selected, unstarted, toAll);
  }

  private List<Object> deliver(Receivers selected, List<Expected> unstarted, boolean toAll) {
    String mode = toAll ? "ALL" : "ONE";
    boolean stores = cluster.outbox.wouldStore();
    // Without criteria, the busy instance may well be that of the sending delegate.
    boolean expectsNone = !selected.hasCriteria() && Inbox.isRunningJob();
    boolean waits = stores ? (toAll && !Inbox.isRunningJob()) : !expectsNone;
    MessageDelivery plan = selected.plan(mode, waits);
    boolean looksAhead = !expectsNone && (selected.hasCriteria() || !toAll);
    var expected = new ArrayList<>(looksAhead ? unstarted : List.<Expected>of());
    if (looksAhead && isEmpty(plan) && expected.isEmpty()) {
      expected.addAll(selected.expectedIn(plan, stores));
      // An instance's last command may have left the outbox since the plan.
      boolean wasIdle = plan.pendingInstances().stream().noneMatch(PendingMessageReceiver::isBusy);
      if (expected.isEmpty() && wasIdle && !plan.pendingInstances().isEmpty()) {
        plan = selected.plan(mode, waits);
        if (isEmpty(plan)) expected.addAll(selected.expectedIn(plan, stores));
      }
    }
    if (!toAll)
      return isEmpty(plan) ? sendLater(selected, expected, false) : send(plan, selected.tenantId());
    if (waits && plan.pendingInstances().stream().anyMatch(PendingMessageReceiver::isBusy))
      LOG.warn("The message '{}' can miss selected instances whose jobs are still open", name);
    var results = new ArrayList<>(send(plan, selected.tenantId()));
    if (plan.hasStart() || !(stores || isEmpty(plan))) return results;
    for (Expected each : expected)
      results.addAll(sendLater(selected.only(each.id()), List.of(each), plan.canSkipStartEvents()));
    return results;
  }

  private static boolean isEmpty(MessageDelivery plan) {
    return plan.messages().isEmpty() && !plan.hasStart();
  }

  private List<Object> send(MessageDelivery plan, String receiverTenant) {
    if (plan.hasStart())
      return new ArrayList<>(List.of(result("ProcessDefinition", start(plan.start()))));
    var results = new ArrayList<Object>();
    for (MessageToReceivers planned : plan.messages()) {
      MessageReceiver first = planned.receivers().get(0);
      Map<String, JsonNode> values = Scope.replacing(cluster, first.elementInstanceKey(), payload);
      // A command can name only one instance. Without one, it counts as a change to any receiver.
      String receiverId = planned.receivers().size() == 1 ? idOf(first) : null;
      boolean skipsStartEvents = plan.canSkipStartEvents() && !results.isEmpty();
      Command message =
          Command.correlate(name, planned.correlationKey(), values)
              .with("businessId", planned.hasBusinessId() ? planned.businessId() : null)
              .with("tenantId", receiverTenant)
              .with(SKIP_START_EVENTS, skipsStartEvents ? true : null)
              .orderedBy(receiverId, null);
      try {
        cluster.send(message);
      } catch (RuntimeException e) {
        throw Cluster.isRejection(e, 404) ? mismatch("The execution no longer waits") : e;
      }
      for (MessageReceiver each : planned.receivers()) results.add(result(() -> idOf(each)));
    }
    return results;
  }

  private String idOf(MessageReceiver receiver) {
    return cluster.idOf(Long.parseLong(receiver.processInstanceKey()));
  }

  /// Sends one message to whichever selected instance waits for it first.
  private List<Object> sendLater(
      Receivers selected, List<Expected> candidates, boolean skipsStartEvents) {
    if (candidates.isEmpty()) return List.of();
    Map<String, JsonNode> values = payload;
    for (Expected each : candidates.subList(0, Math.min(candidates.size(), MAX_TYPE_LOOKUPS)))
      values = Scope.replacing(cluster, each.id(), values);
    Command message =
        Command.deliver(name, selected.filter(), values)
            .with("tenantId", selected.tenantId())
            .with(SKIP_START_EVENTS, skipsStartEvents ? true : null);
    Expected only = candidates.size() == 1 ? candidates.get(0) : null;
    try {
      cluster.send(
          only == null
              ? message.orderedBy(null, businessKey)
              : message.orderedBy(only.id(), only.businessId()));
    } catch (RuntimeException e) {
      if (Cluster.isRejection(e, 404)) return List.of();
      throw e;
    }
    return List.of(
        result(
            () -> {
              if (only != null) return only.id();
              throw new UnsupportedCallException(
                  "The receiver of a message that several instances are on their way to",
                  "Select one instance with processInstanceId, or do not use the result.");
            }));
  }

  private Object start(MessageDeliveryStart definition) {
    var values = cluster.startVariables.addTo(payload, null, definition.processDefinitionKey());
    Command start =
        Command.startByMessage(name, values)
            .with("businessId", businessKey)
            .with("tenantId", tenantId);
    ObjectNode fields = definition.json().deepCopy();
    fields.put("tenantId", cluster.tenantOr(tenantId));
    return Instance.started(cluster, cluster.send(start).id(), businessKey, () -> fields);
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
