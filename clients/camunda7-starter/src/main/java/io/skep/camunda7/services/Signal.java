package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.spring.transaction.Command;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A `SignalEventReceivedBuilder`.
public final class Signal {
  private final Cluster cluster;
  private final String name;
  private final Map<String, JsonNode> payload = new LinkedHashMap<>();
  private @Nullable String tenantId;

  Signal(Cluster cluster, @Nullable String name) {
    this.cluster = cluster;
    this.name = cluster.required("a signal name", name);
  }

  public Signal setVariables(@Nullable Map<String, ?> values) {
    payload.putAll(cluster.json(values));
    return this;
  }

  public Signal tenantId(String id) {
    tenantId = cluster.required("a tenant ID", id);
    return this;
  }

  public Signal withoutTenantId() {
    return tenantId(Cluster.DEFAULT_TENANT);
  }

  public void send() {
    cluster.send(Command.signal(name, payload).with("tenantId", tenantId));
  }
}
