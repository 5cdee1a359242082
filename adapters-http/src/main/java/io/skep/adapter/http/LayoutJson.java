package io.skep.adapter.http;

import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.Slots;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ClusterChange;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.Zones;
import io.skep.port.in.admin.ClusterPurge;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes cluster layouts and their changes as JSON, in the format of Zeebe's management endpoint.
final class LayoutJson {
  private LayoutJson() {}

  /// @param waitingFor empty if nothing is known
  static Map<String, Object> cluster(ClusterLayout layout, String waitingFor) {
    var page = new LinkedHashMap<String, Object>();
    page.put("version", layout.version());
    page.put("brokers", brokers(layout));
    page.put("slots", slots(layout));
    if (!layout.zones().isEmpty()) page.put("partitioning", partitioning(Zones.of(layout)));
    if (layout.change() != null)
      page.put(layout.step() == null ? "lastChange" : "pendingChange", change(layout, waitingFor));
    return page;
  }

  private static Map<String, Object> partitioning(Zones zones) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("scheme", "ZONE_AWARE");
    fields.put("zones", zones.all().stream().map(LayoutJson::zone).toList());
    return fields;
  }

  private static Map<String, Object> zone(Zone zone) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("name", zone.name());
    fields.put("numberOfReplicas", zone.replicas());
    fields.put("priority", zone.priority());
    return fields;
  }

  /// The current or last change of a layout that has one.
  static Map<String, Object> change(ClusterLayout layout, String waitingFor) {
    ClusterChange change = layout.change();
    var fields = new LinkedHashMap<String, Object>();
    boolean isOver = layout.step() == null;
    fields.put("id", change.id());
    fields.put(
        "status", !isOver ? "IN_PROGRESS" : change.isCancelled() ? "CANCELLED" : "COMPLETED");
    fields.put("startedAt", Instant.ofEpochMilli(change.startedAtMs()).toString());
    if (isOver) fields.put("completedAt", Instant.ofEpochMilli(change.updatedAtMs()).toString());
    fields.put("completed", steps(change.completed(), layout));
    fields.put("pending", steps(change.pending(), layout));
    if (!isOver) {
      fields.put("running", change.running().size());
      if (!waitingFor.isEmpty()) fields.put("waitingFor", waitingFor);
    }
    return fields;
  }

  private static Map<String, Object> slots(ClusterLayout layout) {
    var slots = new Slots(layout.founding().partitions());
    var fields = new LinkedHashMap<String, Object>();
    fields.put("count", slots.count());
    fields.put("perPartition", slots.shares(layout.slotOwnerCount()));
    return fields;
  }

  /// Shows the last purge as `lastChange`, where callers wait for it, unless the layout has changed
  /// since or is changing.
  static void addPurge(Map<String, Object> page, ClusterLayout layout, ClusterPurge purges) {
    long id = purges.lastCompletedChangeId();
    long atMs = purges.lastCompletedAtMs();
    if (id == 0 || layout.step() != null) return;
    if (layout.change() != null && layout.change().updatedAtMs() > atMs) return;
    page.put("lastChange", purge(purges));
  }

  /// The last purge as a change.
  static Map<String, Object> purge(ClusterPurge purges) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("id", purges.lastCompletedChangeId());
    fields.put("status", "COMPLETED");
    fields.put("completedAt", Instant.ofEpochMilli(purges.lastCompletedAtMs()).toString());
    return fields;
  }

  /// @param begun with which a change begins, or without a step if none is needed
  static Map<String, Object> plan(ClusterLayout begun) {
    ClusterChange change = begun.change();
    var page = new LinkedHashMap<String, Object>();
    page.put("changeId", change == null ? 0 : change.id());
    page.put("currentTopology", brokers(begun.begin(List.of(), 0)));
    page.put("plannedChanges", steps(change == null ? List.of() : change.pending(), begun));
    ClusterLayout expected = begun.expected();
    page.put("expectedTopology", brokers(expected));
    var warnings = new ArrayList<>(Zones.of(expected).warnings());
    if (change != null) warnings.addAll(warnings(change.pending()));
    if (!warnings.isEmpty()) page.put("warnings", warnings);
    return page;
  }

  /// What steps may lose, for people.
  private static List<String> warnings(List<ChangeStep> steps) {
    return steps.stream()
        .filter(step -> step.operation() == Operation.PARTITION_RETIRE)
        .map(
            step ->
                "The history of partition %d moves to PostgreSQL if it is configured, otherwise to partition 1. Partition 1 deletes its oldest finished instances beyond skep.broker.history.keepSize or keepInstances. Gaps recorded for partition %1$d are no longer shown"
                    .formatted(step.partitionId()))
        .toList();
  }

  static List<Map<String, Object>> brokers(ClusterLayout layout) {
    return layout.brokers().stream().map(nodeId -> broker(layout, nodeId)).toList();
  }

  private static Map<String, Object> broker(ClusterLayout layout, int nodeId) {
    var broker = new LinkedHashMap<String, Object>();
    broker.put("id", id(nodeId, layout));
    Zone zone = Zones.of(layout).zoneOf(nodeId);
    if (zone != null) {
      broker.put("nodeId", nodeId);
      broker.put("zone", zone.name());
    }
    broker.put("state", "ACTIVE");
    broker.put("version", layout.version());
    broker.put(
        "partitions",
        layout.heldBy(nodeId).stream().map(held -> replica(layout, held, nodeId)).toList());
    return broker;
  }

  /// The name of a broker as a string, or else its node id as a number.
  static Object id(int nodeId, ClusterLayout layout) {
    BrokerId name = Zones.of(layout).nameOf(nodeId);
    return name == null ? nodeId : name.toString();
  }

  private static Map<String, Object> replica(
      ClusterLayout layout, PartitionLayout held, int nodeId) {
    int id = held.partitionId();
    ChangeStep step = layout.stepOf(id);
    boolean isNamed = step != null && step.brokerId() == nodeId;
    boolean joins = isNamed && step.operation() == Operation.PARTITION_JOIN;
    boolean leaves = isNamed && step.operation() == Operation.PARTITION_LEAVE;
    var replica = new LinkedHashMap<String, Object>();
    replica.put("id", id);
    replica.put("state", joins ? "JOINING" : leaves ? "LEAVING" : "ACTIVE");
    replica.put("priority", priority(joins ? step.members() : held.members(), nodeId));
    return replica;
  }

  /// 0 if it is none of them.
  private static int priority(List<Replica> members, int nodeId) {
    return members.stream()
        .filter(each -> each.nodeId() == nodeId)
        .mapToInt(Replica::priority)
        .findAny()
        .orElse(0);
  }

  private static List<Map<String, Object>> steps(List<ChangeStep> steps, ClusterLayout layout) {
    return steps.stream().map(step -> step(step, layout)).toList();
  }

  private static Map<String, Object> step(ChangeStep step, ClusterLayout layout) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("operation", step.operation().name());
    if (step.brokerId() >= 0) fields.put("brokerId", id(step.brokerId(), layout));
    if (step.operation() == Operation.SLOTS_MOVE) fields.put("partitionCount", step.partitionId());
    else if (step.partitionId() > 0) fields.put("partitionId", step.partitionId());
    if (step.operation() == Operation.PARTITION_JOIN)
      fields.put("priority", priority(step.members(), step.brokerId()));
    return fields;
  }
}
