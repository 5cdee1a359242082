package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.model.ProcessTraits;
import io.skep.camunda7.query.Values;
import io.skep.spring.transaction.Command;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/// A `ProcessInstance`. Whatever needs a request is read when it is first asked for.
public final class Instance {
  private final Cluster cluster;
  private final Supplier<String> id;
  private final @Nullable String businessKey;
  private final Supplier<ProcessInstance> fields;
  private final boolean isNew;
  private volatile @Nullable ProcessInstance actual;

  /// @param fields of the instance or, before it has started, of its process definition
  private Instance(
      Cluster cluster,
      Supplier<String> id,
      @Nullable String businessKey,
      Supplier<JsonNode> fields,
      boolean isNew) {
    this.cluster = cluster;
    this.id = id;
    this.businessKey = businessKey;
    this.fields = SingletonSupplier.of(() -> new ProcessInstance(fields.get()));
    this.isNew = isNew;
  }

  static Instance found(Cluster cluster, JsonNode item) {
    String businessKey = Values.orNull(new ProcessInstance(item).businessId());
    return new Instance(cluster, () -> cluster.instanceIdOf(item), businessKey, () -> item, false);
  }

  static Object started(
      Cluster cluster, String id, @Nullable String businessKey, Supplier<JsonNode> fields) {
    // This interface extends ProcessInstance.
    return cluster.api.proxy(
        "engine.runtime.ProcessInstanceWithVariables",
        new Instance(cluster, () -> id, businessKey, fields, true));
  }

  static boolean isRunning(JsonNode instance) {
    return Set.of("ACTIVE", "SUSPENDED").contains(new ProcessInstance(instance).state());
  }

  public String getId() {
    return id.get();
  }

  public String getProcessInstanceId() {
    return getId();
  }

  public String getRootProcessInstanceId() {
    return isNew ? getId() : cluster.idOf(Long.parseLong(Values.rootOf(fields.get().json())));
  }

  public @Nullable String getBusinessKey() {
    return businessKey;
  }

  public String getProcessDefinitionId() {
    ProcessInstance known = actual != null ? actual : fields.get();
    if (!known.hasProcessInstanceKey()) {
      Command start = cluster.outbox.uncommitted(getId());
      if (start != null)
        return Cluster.definitionIdOf(
            new UncommittedStart(cluster, getId(), start)
                .version(new ProcessDefinition(known.json())));
      cluster.awaitStart(getId());
      ProcessInstance started = cluster.instanceAround(getId());
      if (started != null) actual = known = started;
    }
    return Cluster.definitionIdOf(known.json());
  }

  public String getProcessDefinitionKey() {
    return fields.get().processDefinitionId();
  }

  public @Nullable String getTenantId() {
    return Cluster.tenantOf(fields.get().json());
  }

  public @Nullable String getCaseInstanceId() {
    return null;
  }

  public boolean isSuspended() {
    return !isNew && fields.get().state().equals("SUSPENDED");
  }

  public boolean isEnded() {
    if (!isNew) return false;
    cluster.beforeRead(
        Read.of(
            "ProcessInstance.isEnded",
            true,
            getId(),
            null,
            change -> change.movesNoneBut(ProcessTraits::startKeepsRunning)));
    return Scope.find(cluster, getId()) == null;
  }

  /// Also works after the instance has ended.
  public Object getVariables() {
    cluster.beforeRead(Read.ofVariables("ProcessInstance.getVariables", getId()));
    String key = cluster.keyOf(getId());
    String tenantId = cluster.tenantOr(getTenantId());
    Scope scope =
        key == null
            ? Scope.of(cluster, getId())
            : new Scope(key, getId(), businessKey, tenantId, List.of(key), null);
    return cluster.variables.variableMap(scope.variables(cluster, true, null));
  }

  @Override
  public String toString() {
    return "ProcessInstance[" + getId() + "]";
  }
}
