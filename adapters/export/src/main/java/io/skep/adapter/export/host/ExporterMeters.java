package io.skep.adapter.export.host;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// Metrics of the exporters' progress.
final class ExporterMeters {
  private final MeterRegistry registry;
  private final Map<Integer, List<Gauge>> byPartition = new HashMap<>();

  ExporterMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  synchronized void add(int partitionId, String exporter, PartitionExporters exporters) {
    gauge(
        "zeebe_exporter_last_exported_position",
        "Position up to which the exporter has exported all records, -1 if this broker is not the leader",
        partitionId,
        exporter,
        exporters,
        each -> each.acknowledged(exporter));
    gauge(
        "zeebe_exporter_last_updated_exported_position",
        "Exported position that has been replicated to all replicas",
        partitionId,
        exporter,
        exporters,
        each -> each.distributed(exporter));
    gauge(
        "skep_exporter_lag_positions",
        "Positions that the exporter is behind the newest record, 0 if this broker is not the leader",
        partitionId,
        exporter,
        exporters,
        each -> each.lag(exporter));
    gauge(
        "skep_exporter_backlog_bytes",
        "Size of the records that the partition keeps on disk for all exporters",
        partitionId,
        exporter,
        exporters,
        PartitionExporters::backlogBytes);
  }

  synchronized void remove(int partitionId) {
    requireNonNull(byPartition.remove(partitionId)).forEach(registry::remove);
  }

  private void gauge(
      String name,
      String description,
      int partitionId,
      String exporter,
      PartitionExporters exporters,
      ToDoubleFunction<PartitionExporters> value) {
    Gauge gauge =
        Gauge.builder(name, exporters, value)
            .description(description)
            .tag("partition", Integer.toString(partitionId))
            .tag("exporter", exporter)
            .register(registry);
    byPartition.computeIfAbsent(partitionId, _ -> new ArrayList<>()).add(gauge);
  }
}
