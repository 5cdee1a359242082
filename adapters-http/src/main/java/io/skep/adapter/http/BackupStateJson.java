package io.skep.adapter.http;

import io.skep.domain.protocol.BackupState;
import io.skep.domain.protocol.BackupState.Checkpoint;
import io.skep.domain.protocol.BackupState.Range;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/// The body of `GET /actuator/backupRuntime/state`: Camunda's properties, and the times that can be
/// restored.
final class BackupStateJson {
  private BackupStateJson() {}

  static Map<String, Object> of(BackupState state) {
    var ranges = new ArrayList<Object>();
    for (Range range : state.ranges())
      for (int i = 0; i < range.first().size(); i++) ranges.add(fields(range, i));
    var fields = new LinkedHashMap<String, Object>();
    fields.put("checkpointStates", state.marked().stream().map(BackupStateJson::fields).toList());
    fields.put("backupStates", state.completed().stream().map(BackupStateJson::fields).toList());
    fields.put("ranges", ranges);
    fields.put("gaps", state.gaps().stream().map(gap -> span(gap.fromMs(), gap.toMs())).toList());
    fields.put("clusters", state.clusters().stream().map(BackupStateJson::fields).toList());
    return fields;
  }

  private static Map<String, Object> fields(BackupState.Cluster cluster) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("clusterId", cluster.id());
    if (!cluster.parentId().isEmpty()) fields.put("parentId", cluster.parentId());
    if (cluster.restoredFrom() != 0) fields.put("restoredFrom", cluster.restoredFrom());
    fields.put("backupCount", cluster.backupCount());
    fields.put("until", Instant.ofEpochMilli(cluster.untilMs()).toString());
    fields.put("own", cluster.isOwn());
    fields.put("replaced", cluster.isReplaced());
    return fields;
  }

  private static Map<String, Object> fields(Range range, int partition) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("partitionId", range.first().get(partition).partitionId());
    fields.put("start", fields(range.first().get(partition)));
    fields.put("end", fields(range.last().get(partition)));
    fields.putAll(span(range.fromMs(), range.toMs()));
    if (!range.clusterId().isEmpty()) fields.put("clusterId", range.clusterId());
    return fields;
  }

  private static Map<String, Object> fields(Checkpoint checkpoint) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("partitionId", checkpoint.partitionId());
    fields.put("checkpointId", checkpoint.backupId());
    fields.put("checkpointType", checkpoint.type());
    fields.put("checkpointPosition", checkpoint.position());
    fields.put("checkpointTimestamp", Instant.ofEpochMilli(checkpoint.timeMs()).toString());
    return fields;
  }

  private static Map<String, Object> span(long fromMs, long toMs) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("from", Instant.ofEpochMilli(fromMs).toString());
    fields.put("to", Instant.ofEpochMilli(toMs).toString());
    return fields;
  }
}
