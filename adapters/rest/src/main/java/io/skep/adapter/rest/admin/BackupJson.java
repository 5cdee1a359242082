package io.skep.adapter.rest.admin;

import io.skep.adapter.rest.http.PhysicalTenant;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.PartitionReport;
import io.skep.port.out.backup.BackupStore.Part;
import java.util.List;

/// The two JSON formats in which the API describes backups.
enum BackupJson {
  /// Under `/v2`.
  OF_TENANT,
  /// Under `/cluster/v2`, where each answer has a list of physical tenants.
  OF_CLUSTER;

  Response taken(long id) {
    var out = new JsonWriter().open();
    if (this == OF_TENANT) out.number("backupId", id);
    else
      openTenant(out)
          .number("backupId", id)
          .text("outcome", "TRIGGERED")
          .nothing("reason")
          .close()
          .closeArray();
    return Response.json(202, out.close());
  }

  Response one(BackupReport report) {
    var out = new JsonWriter();
    write(report, out);
    return Response.json(out);
  }

  Response all(List<BackupReport> reports) {
    var out = new JsonWriter().openArray();
    for (BackupReport report : reports) write(report, out);
    return Response.json(out.closeArray());
  }

  private void write(BackupReport report, JsonWriter out) {
    state(report, out.open().number("backupId", report.id()));
    if (this == OF_CLUSTER) state(report, openTenant(out));
    out.openArray("details");
    for (PartitionReport partition : report.partitions()) write(partition, out);
    out.closeArray();
    if (this == OF_CLUSTER) out.close().closeArray();
    out.close();
  }

  private static JsonWriter openTenant(JsonWriter out) {
    return out.openArray("physicalTenants").open().text("physicalTenantId", PhysicalTenant.ID);
  }

  private static void state(BackupReport report, JsonWriter out) {
    out.text("state", report.state().name()).textOrNull("failureReason", report.failure());
  }

  private static void write(PartitionReport report, JsonWriter out) {
    out.open().number("partitionId", report.partitionId()).text("state", report.state().name());
    Part part = report.stored();
    if (part == null) {
      List.of(
              "failureReason",
              "createdAt",
              "lastUpdatedAt",
              "snapshotId",
              "checkpointPosition",
              "brokerId",
              "brokerVersion")
          .forEach(out::nothing);
    } else {
      out.textOrNull("failureReason", part.failure())
          .time("createdAt", part.createdAt().toEpochMilli())
          .time("lastUpdatedAt", part.updatedAt().toEpochMilli())
          .textOrNull("snapshotId", part.snapshot())
          .number("checkpointPosition", part.position())
          .number("brokerId", part.nodeId())
          .text("brokerVersion", part.version());
    }
    out.nothing("firstLogPosition").close();
  }
}
