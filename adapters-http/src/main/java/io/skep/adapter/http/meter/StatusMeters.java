package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.adapter.http.MonitoringSettings;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.port.in.Access;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.NodeStatus.DiskReport;
import io.skep.port.in.NodeStatus.OutboxReport;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.in.TopologyQuery;
import io.skep.port.out.UncleanExits;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/// What is asked for at the time of a scrape rather than reported as it happens.
@Singleton
public final class StatusMeters {
  private final NodeStatus status;
  private final TopologyQuery topology;
  private final MultiGauge health;
  private final MultiGauge held;
  private final MultiGauge outboxAge;
  private final MultiGauge waitingInstances;
  private final MultiGauge processed;
  private final MultiGauge commitIndex;
  private final MultiGauge roles;
  private final MultiGauge diskFree;
  private final MultiGauge diskWatermark;
  private final LoadMeters load;
  private final UsageMeters usage;

  @Inject
  public StatusMeters(
      MeterRegistry registry,
      NodeStatus status,
      TopologyQuery topology,
      Access access,
      MonitoringSettings settings) {
    this.status = status;
    this.topology = topology;
    load = new LoadMeters(registry, status);
    usage = new UsageMeters(registry);
    health = MultiGauge.builder("zeebe_health").register(registry);
    held =
        MultiGauge.builder("skep_replica_held")
            .description(
                "1 while the replica is held back to protect data, by reason: catching_up, no_majority or other_history")
            .register(registry);
    outboxAge =
        MultiGauge.builder("skep_outbox_oldest_message_age")
            .description(
                "How long the oldest undelivered message to another partition has waited. It is 0 on followers, and a new leader starts at 0")
            .baseUnit("seconds")
            .register(registry);
    waitingInstances =
        MultiGauge.builder("skep_instances_waiting_for_partition")
            .description(
                "Process instances whose jobs are withheld until another partition reports its messages, 0 on followers")
            .register(registry);
    Gauge.builder("skep_broken_links", status, NodeStatus::brokenLinks)
        .description(
            "Links from or to this node that are broken although both ends are running. Each direction counts")
        .strongReference(true)
        .register(registry);
    Gauge.builder("skep_raft_closed", status, each -> each.hasClosedRaft() ? 1 : 0)
        .description(
            "1 if the broker's Raft server or the Raft group of a partition has closed, so that the broker needs a restart")
        .strongReference(true)
        .register(registry);
    Gauge.builder("skep_recent_unclean_exits", status, each -> each.uncleanExits().recent())
        .description(
            "How often the broker has started after a crash, a kill or a power cut in the last %d minutes. The count survives restarts, and is 0 on a gateway"
                .formatted(UncleanExits.WINDOW.toMinutes()))
        .strongReference(true)
        .register(registry);
    // What a replica has run is what was committed: it runs nothing else.
    processed = MultiGauge.builder("zeebe_log_appender_last_committed_position").register(registry);
    commitIndex = MultiGauge.builder("atomix_partition_raft_commit_index").register(registry);
    roles = MultiGauge.builder("zeebe_gateway_topology_partition_roles").register(registry);
    diskFree = MultiGauge.builder("disk_free").baseUnit("bytes").register(registry);
    diskWatermark = MultiGauge.builder("skep_disk_watermark").baseUnit("bytes").register(registry);
    Gauge.builder("skep_identity_provider_outage", access, each -> each.providerOutageMs() / 1000.0)
        .description("For how long the identity provider's keys could not be fetched")
        .baseUnit("seconds")
        .strongReference(true)
        .register(registry);
    Gauge.builder("skep_directory_outage", access, each -> each.directoryOutageMs() / 1000.0)
        .description("For how long users and permissions could not be fetched from partition 1")
        .baseUnit("seconds")
        .strongReference(true)
        .register(registry);
    settings
        .certificates()
        .forEach(
            (use, credentials) ->
                Gauge.builder(
                        "skep_certificate_end_timestamp",
                        credentials,
                        each -> each.identity().endsAt().getEpochSecond())
                    .description("Expiry time of the certificate in use, in seconds since 1970")
                    .baseUnit("seconds")
                    .tag("for", use)
                    .strongReference(true)
                    .register(registry));
  }

  public void refresh() {
    var partitions = status.partitions();
    register(health, partitions, report -> report.healthy() ? 1 : 0);
    register(processed, partitions, PartitionReport::processedPosition);
    register(commitIndex, partitions, PartitionReport::committedIndex);
    holds(partitions, status.holds());
    disks(status.disks());
    outboxes(status.outboxes());
    load.refresh();
    usage.refresh(status.processUsage(), System.nanoTime());
    var rows = new ArrayList<Row<?>>();
    for (Broker broker : topology.topology().brokers()) {
      for (PartitionState partition : broker.partitions()) {
        if (partition.role() == PartitionRole.INACTIVE) continue;
        rows.add(
            Row.of(
                Tags.of(
                    "partition", Integer.toString(partition.partitionId()),
                    "broker", Integer.toString(broker.nodeId())),
                partition.role() == PartitionRole.LEADER ? 3 : 0));
      }
    }
    roles.register(rows, true);
  }

  private void holds(List<PartitionReport> partitions, List<ReplicaHold> holds) {
    var rows = new ArrayList<Row<?>>();
    for (PartitionReport report : partitions) {
      int id = report.partitionId();
      for (ReplicaHold.Reason reason : ReplicaHold.Reason.values()) {
        boolean isHeld =
            holds.stream().anyMatch(hold -> hold.partitionId() == id && hold.reason() == reason);
        String name = reason.name().toLowerCase(Locale.ROOT);
        rows.add(
            Row.of(Tags.of("partition", Integer.toString(id), "reason", name), isHeld ? 1 : 0));
      }
    }
    held.register(rows, true);
  }

  private void outboxes(List<OutboxReport> outboxes) {
    var ages = new ArrayList<Row<?>>();
    var counts = new ArrayList<Row<?>>();
    for (OutboxReport each : outboxes) {
      Tags partition = Tags.of("partition", Integer.toString(each.partitionId()));
      ages.add(Row.of(partition, each.ageMs() / 1_000.0));
      counts.add(Row.of(partition, each.waitingInstances()));
    }
    outboxAge.register(ages, true);
    waitingInstances.register(counts, true);
  }

  private void disks(List<DiskReport> disks) {
    var free = new ArrayList<Row<?>>();
    var watermarks = new ArrayList<Row<?>>();
    for (DiskReport disk : disks) {
      Tags path = Tags.of("path", disk.directory());
      free.add(Row.of(path, disk.freeBytes()));
      watermarks.add(Row.of(path.and("for", "processing"), disk.processingBytes()));
      watermarks.add(Row.of(path.and("for", "replication"), disk.replicationBytes()));
    }
    diskFree.register(free, true);
    diskWatermark.register(watermarks, true);
  }

  private static void register(
      MultiGauge gauge, List<PartitionReport> partitions, ToLongFunction<PartitionReport> value) {
    var rows = new ArrayList<Row<?>>();
    for (PartitionReport report : partitions) {
      rows.add(
          Row.of(
              Tags.of("partition", Integer.toString(report.partitionId())),
              value.applyAsLong(report)));
    }
    gauge.register(rows, true);
  }
}
