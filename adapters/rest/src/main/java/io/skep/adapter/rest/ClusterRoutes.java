package io.skep.adapter.rest;

import static io.skep.adapter.rest.http.Handler.now;

import io.skep.adapter.rest.http.PhysicalTenant;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.ClusterStatus;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.access.Operation;
import io.skep.port.in.admin.ClusterPurge;
import jakarta.inject.Inject;
import java.util.Locale;

/// Routes for the cluster's topology and status.
final class ClusterRoutes implements RouteTable.Source {
  private final TopologyQuery topology;
  private final ClusterPurge purge;
  private final RestSettings settings;

  @Inject
  ClusterRoutes(TopologyQuery topology, ClusterPurge purge, RestSettings settings) {
    this.topology = topology;
    this.purge = purge;
    this.settings = settings;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.OPEN)
        .get("/v2/topology", now(this::topology))
        .get("/v2/status", now(this::status))
        .get("/cluster/v2/status", now(this::clusterStatus))
        .requiring(Operation.READ_CLUSTER)
        .get("/cluster/v2/topology", now(this::clusterTopology));
  }

  private Response topology(Request request) {
    Topology known = topology.topology();
    var body = new JsonWriter().open().openArray("brokers");
    for (Broker broker : known.brokers()) {
      describe(broker, known, body.open().number("nodeId", broker.nodeId()));
      partitions(broker, known, body).close();
    }
    return Response.json(
        body.closeArray()
            .nothing("clusterId")
            .number("clusterSize", known.clusterSize())
            .number("partitionsCount", known.partitionCount())
            .number("replicationFactor", known.replicationFactor())
            .text("gatewayVersion", settings.gatewayVersion())
            // A text that clients read a number in.
            .text("lastCompletedChangeId", String.valueOf(purge.lastCompletedChangeId()))
            .close());
  }

  /// The same by physical tenants, of which there is one.
  private Response clusterTopology(Request request) {
    Topology known = topology.topology();
    var body = new JsonWriter().open().openArray("brokers");
    for (Broker broker : known.brokers()) describe(broker, known, body.open()).close();
    body.closeArray()
        .nothing("clusterId")
        .number("clusterSize", known.clusterSize())
        .text("gatewayVersion", settings.gatewayVersion())
        .openArray("physicalTenants")
        .open()
        .text("physicalTenantId", PhysicalTenant.ID)
        .number("partitionsCount", known.partitionCount())
        .number("replicationFactor", known.replicationFactor())
        .text("lastCompletedChangeId", String.valueOf(purge.lastCompletedChangeId()))
        .openArray("brokers");
    for (Broker broker : known.brokers())
      partitions(broker, known, body.open().text("brokerId", known.brokerId(broker.nodeId())))
          .close();
    return Response.json(body.closeArray().close().closeArray().close());
  }

  private static JsonWriter describe(Broker broker, Topology known, JsonWriter body) {
    return body.text("brokerId", known.brokerId(broker.nodeId()))
        .text("host", broker.commandApi().host())
        .number("port", broker.commandApi().port())
        .text("version", broker.version());
  }

  private static JsonWriter partitions(Broker broker, Topology known, JsonWriter body) {
    body.openArray("partitions");
    for (PartitionState partition : broker.partitions()) {
      body.open()
          .number("partitionId", partition.partitionId())
          .text("role", partition.role().name().toLowerCase(Locale.ROOT))
          .text("health", known.isHealthy(partition) ? "healthy" : "unhealthy")
          .text(
              "state",
              known
                  .standingOf(broker.nodeId(), partition.partitionId())
                  .name()
                  .toLowerCase(Locale.ROOT))
          .close();
    }
    return body.closeArray();
  }

  private Response clusterStatus(Request request) {
    ClusterStatus status = ClusterStatus.of(topology.topology());
    byte[] body = new JsonWriter().open().text("status", status.name()).close().bytes();
    return new Response(status == ClusterStatus.DOWN ? 503 : 200, "application/json", body);
  }

  private Response status(Request request) {
    if (ClusterStatus.of(topology.topology()) != ClusterStatus.DOWN) return Response.done();
    throw new Problem(
        503, "UNAVAILABLE", "Expected a partition with a healthy leader, but there is none");
  }
}
