package io.skep.adapter.http;

import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ClusterChange;
import io.skep.domain.cluster.layout.RecoveryPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes the plan of a forced recovery as JSON: that of other changes, and how far the data of
/// each partition reach.
final class RecoveryJson {
  private RecoveryJson() {}

  static Map<String, Object> plan(RecoveryPlan plan) {
    ClusterChange change = plan.after().change();
    var page = new LinkedHashMap<String, Object>();
    page.put("changeId", change == null ? 0 : change.id());
    page.put("currentTopology", LayoutJson.brokers(plan.before()));
    page.put("plannedChanges", steps(plan));
    page.put("expectedTopology", LayoutJson.brokers(plan.after().expected()));
    page.put("partitions", plan.reaches().stream().map(each -> reach(each, plan)).toList());
    if (!plan.warnings().isEmpty()) page.put("warnings", plan.warnings());
    return page;
  }

  private static List<Map<String, Object>> steps(RecoveryPlan plan) {
    var steps = new ArrayList<Map<String, Object>>();
    for (RecoveryPlan.Reach reach : plan.reaches()) {
      Map<String, Object> step = step(Operation.PARTITION_FORCE_RECONFIGURE, reach.nodeId(), plan);
      step.put("partitionId", reach.partitionId());
      steps.add(step);
    }
    for (int nodeId : plan.removed()) steps.add(step(Operation.BROKER_REMOVE, nodeId, plan));
    return steps;
  }

  private static Map<String, Object> step(Operation operation, int nodeId, RecoveryPlan plan) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("operation", operation.name());
    fields.put("brokerId", LayoutJson.id(nodeId, plan.before()));
    return fields;
  }

  private static Map<String, Object> reach(RecoveryPlan.Reach reach, RecoveryPlan plan) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("partitionId", reach.partitionId());
    fields.put("brokerId", LayoutJson.id(reach.nodeId(), plan.before()));
    fields.put("lastIndex", reach.index());
    if (reach.timeMs() != 0)
      fields.put("lastCommandAt", Instant.ofEpochMilli(reach.timeMs()).toString());
    fields.put("complete", reach.isComplete());
    return fields;
  }
}
