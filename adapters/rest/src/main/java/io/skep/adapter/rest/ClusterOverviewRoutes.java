package io.skep.adapter.rest;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.layout.ClusterChange;
import io.skep.domain.cluster.layout.Zone;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.protocol.ExporterProgress;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.protocol.ReplicaReport;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.admin.ClusterOverview;
import io.skep.port.in.admin.ClusterOverview.BackupsView;
import io.skep.port.in.admin.ClusterOverview.BrokerView;
import io.skep.port.in.admin.ClusterOverview.Overview;
import io.skep.port.in.admin.ClusterOverview.PartitionView;
import io.skep.port.in.admin.ClusterOverview.ReplicaView;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.PartitionReport;
import io.skep.port.out.backup.BackupStore.Part;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// The route that reports the health of the whole cluster. It is for administrators, because
/// problems name directories and external services, and an exporter's problem may quote the data of
/// any tenant.
final class ClusterOverviewRoutes implements RouteTable.Source {
  private final ClusterOverview cluster;

  @Inject
  ClusterOverviewRoutes(ClusterOverview cluster) {
    this.cluster = cluster;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.READ_CLUSTER).get("/v2/cluster", (_, client) -> answer(client));
  }

  private void answer(Client client) {
    client.answerLater(
        cluster.read().thenApply(ClusterOverviewRoutes::response), IllegalStateException::new);
  }

  static Response response(Overview overview) {
    var out = new JsonWriter().open().bool("isHealthy", overview.isHealthy()).openArray("brokers");
    Zones zones = overview.zones();
    overview.brokers().forEach(broker -> write(broker, zones, out));
    out.closeArray().openArray("zones");
    zones.all().forEach(zone -> write(zone, zones, out));
    out.closeArray().openArray("partitions");
    overview.partitions().forEach(partition -> write(partition, out));
    out.closeArray().openArray("exporters");
    overview.exporters().forEach(exporter -> write(exporter, out));
    write(overview.backups(), out.closeArray());
    ClusterChange change = overview.change();
    if (change == null) out.nothing("scaling");
    else write(change, zones, out);
    return Response.json(out.close());
  }

  private static void write(ClusterChange change, Zones zones, JsonWriter out) {
    out.open("scaling")
        .key("changeId", change.id())
        .bool("isCanceled", change.isCancelled())
        .time("startedAt", change.startedAtMs())
        .time("updatedAt", change.updatedAtMs())
        .number("completedSteps", change.done())
        .number("totalSteps", change.steps().size())
        .texts("runningSteps", change.running().stream().map(step -> step.describe(zones)).toList())
        .close();
  }

  private static void write(Zone zone, Zones zones, JsonWriter out) {
    out.open()
        .text("name", zone.name())
        .number("numberOfReplicas", zone.replicas())
        .number("priority", zone.priority())
        .bool("isNeededForMajority", zones.dependOn(zone))
        .close();
  }

  private static void write(BrokerView broker, Zones zones, JsonWriter out) {
    Broker member = broker.member();
    Zone zone = zones.zoneOf(broker.nodeId());
    out.open()
        .number("nodeId", broker.nodeId())
        .text("brokerId", zones.brokerId(broker.nodeId()))
        .textOrNull("zone", zone == null ? null : zone.name())
        .textOrNull("address", member == null ? null : member.commandApi().toString())
        .textOrNull("version", member == null ? null : member.version())
        .text("health", broker.health().name())
        .texts("problems", broker.problems())
        .close();
  }

  private static void write(PartitionView partition, JsonWriter out) {
    out.open()
        .number("partitionId", partition.partitionId())
        .text("health", partition.health().name());
    if (partition.leader() == null) out.nothing("leader");
    else out.number("leader", partition.leader());
    out.openArray("replicas");
    partition.replicas().forEach(replica -> write(replica, out));
    out.closeArray().close();
  }

  private static void write(ReplicaView replica, JsonWriter out) {
    out.open()
        .number("nodeId", replica.nodeId())
        .text("role", replica.role() == null ? "AWAY" : replica.role().name())
        .bool("isHealthy", replica.isHealthy());
    ReplicaReport report = replica.report();
    if (report == null) out.nothing("position");
    else out.key("position", report.position());
    HistoryStatus history = report == null ? null : report.history();
    if (history == null) out.nothing("history");
    else write(history, out);
    out.close();
  }

  private static void write(HistoryStatus history, JsonWriter out) {
    out.open("history")
        .text("state", history.state().name())
        .textOrNull("problem", history.problem())
        .openArray("gaps");
    history.gaps().forEach(gap -> HistoryRoutes.write(gap, out));
    out.closeArray().close();
  }

  private static void write(ExporterProgress exporter, JsonWriter out) {
    out.open()
        .text("exporterId", exporter.exporterId())
        .number("partitionId", exporter.partitionId())
        .text("state", exporter.phase().name())
        .key("position", exporter.position())
        .number("lag", exporter.lag())
        .textOrNull("problem", exporter.problem())
        .close();
  }

  private static void write(BackupsView backups, JsonWriter out) {
    out.open("backups")
        .bool("hasStore", backups.hasStore())
        .textOrNull("problem", backups.problem())
        .number("totalItems", backups.total())
        .openArray("items");
    backups.newest().forEach(backup -> write(backup, out));
    out.closeArray().close();
  }

  private static void write(BackupReport backup, JsonWriter out) {
    List<Part> parts =
        backup.partitions().stream().map(PartitionReport::stored).filter(Objects::nonNull).toList();
    out.open()
        .key("backupId", backup.id())
        .text("state", backup.state().name())
        .number("sizeInBytes", parts.stream().mapToLong(Part::bytes).sum())
        .textOrNull("clusterId", backup.clusterId())
        .bool("foreign", backup.isForeign())
        .textOrNull("problem", backup.failure());
    Instant first = parts.stream().map(Part::createdAt).min(Comparator.naturalOrder()).orElse(null);
    if (first == null) out.nothing("createdAt");
    else out.time("createdAt", first.toEpochMilli());
    out.close();
  }
}
