package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.transaction.Command;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Variables for the facts that Camunda 7's history has and Skep's lacks. They are named like type
/// variables, so that the application and clients of `/engine-rest` do not see them.
public final class HistoryMarks {
  /// The user who was authenticated when the application started the instance.
  public static final String START_USER = VariableConverter.typeVariable("skepStartUserId");

  /// The reason, or null, with which the application deleted the instance.
  public static final String DELETE_REASON = VariableConverter.typeVariable("skepDeleteReason");

  private HistoryMarks() {}

  /// Stores the reason for a deletion that follows, unless the instance accepts no variables.
  static void beforeDeletion(
      Cluster cluster, @Nullable String instanceId, @Nullable String reason) {
    String id = cluster.required("a process instance ID", instanceId);
    for (Command each : cluster.outbox.uncommitted())
      if (id.equals(each.instanceId()) && each.path().matches(".*/(suspension|cancellation)"))
        return;
    var mark = Map.of(DELETE_REASON, reason == null ? NullNode.getInstance() : reason);
    cluster.outbox.catchUp();
    if (cluster.outbox.pendingStart(id) != null) {
      cluster.send(Command.setVariables(id, mark, true));
      return;
    }
    String key = cluster.keyOf(id);
    JsonNode found = key == null ? null : cluster.get("process-instances", key);
    if (found == null) return;
    var instance = new ProcessInstance(found);
    if (instance.state().equals("ACTIVE") && !instance.hasParentProcessInstanceKey())
      cluster.send(
          Command.setVariables(instance.processInstanceKey(), mark, true)
              .orderedBy(
                  cluster.instanceIdOf(found),
                  instance.hasBusinessId() ? instance.businessId() : null));
  }
}
