package io.skep.adapter.rest.admin;

import io.skep.domain.protocol.BackupState;
import io.skep.domain.protocol.BackupState.Checkpoint;
import io.skep.domain.protocol.BackupState.Gap;
import io.skep.domain.protocol.BackupState.Range;
import io.skep.http.JsonWriter;
import io.skep.http.Response;

/// The response of `GET /v2/backups/runtime/state`.
final class BackupStateJson {
  private BackupStateJson() {}

  static Response of(BackupState state) {
    var out = new JsonWriter().open().openArray("checkpointStates");
    for (Checkpoint each : state.marked()) write(each, out.open()).close();
    out.closeArray().openArray("backupStates");
    for (Checkpoint each : state.completed()) writeBackup(each, out.open());
    out.closeArray().openArray("ranges");
    for (Range range : state.ranges()) {
      for (int i = 0; i < range.first().size(); i++) {
        out.open().number("partitionId", range.first().get(i).partitionId());
        writeBackup(range.first().get(i), out.open("start"));
        writeBackup(range.last().get(i), out.open("end"));
        if (!range.clusterId().isEmpty()) out.text("clusterId", range.clusterId());
        out.time("from", range.fromMs()).time("to", range.toMs()).close();
      }
    }
    out.closeArray().openArray("gaps");
    for (Gap gap : state.gaps())
      out.open().time("from", gap.fromMs()).time("to", gap.toMs()).close();
    out.closeArray().openArray("clusters");
    for (BackupState.Cluster cluster : state.clusters()) write(cluster, out.open()).close();
    return Response.json(out.closeArray().close());
  }

  private static JsonWriter write(BackupState.Cluster cluster, JsonWriter out) {
    out.text("clusterId", cluster.id());
    if (!cluster.parentId().isEmpty()) out.text("parentId", cluster.parentId());
    if (cluster.restoredFrom() != 0) out.number("restoredFrom", cluster.restoredFrom());
    return out.number("backupCount", cluster.backupCount())
        .time("until", cluster.untilMs())
        .bool("own", cluster.isOwn())
        .bool("replaced", cluster.isReplaced());
  }

  private static void writeBackup(Checkpoint checkpoint, JsonWriter out) {
    write(checkpoint, out).nothing("firstLogPosition").close();
  }

  private static JsonWriter write(Checkpoint checkpoint, JsonWriter out) {
    return out.number("partitionId", checkpoint.partitionId())
        .number("checkpointId", checkpoint.backupId())
        .text("checkpointType", checkpoint.type())
        .number("checkpointPosition", checkpoint.position())
        .time("checkpointTimestamp", checkpoint.timeMs());
  }
}
