package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Inbox;
import java.util.LinkedHashMap;
import java.util.List;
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
    List<Command> earlier = cluster.outbox.uncommitted();
    // A delegate's own instance would move on while the signal waits, and could then catch it.
    boolean waits = !Inbox.isRunningJob() || !earlier.isEmpty();
    Command signal =
        waits
            ? Command.signalAfterDelegates(
                name, payload, earlier.stream().anyMatch(Command::waitsForDelegates))
            : Command.signal(name, payload);
    cluster.send(signal.with("tenantId", tenantId));
  }
}
