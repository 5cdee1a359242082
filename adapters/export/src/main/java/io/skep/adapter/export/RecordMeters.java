package io.skep.adapter.export;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Metrics of failures between a partition and its record files.
final class RecordMeters {
  private final MeterRegistry registry;
  private final Map<Integer, List<Meter>> byPartition = new HashMap<>();

  RecordMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  synchronized void add(int partitionId, PartitionRecords records) {
    String partition = Integer.toString(partitionId);
    byPartition.put(
        partitionId,
        List.of(
            FunctionCounter.builder("skep_records_replaced", records, PartitionRecords::fallbacks)
                .description(
                    "Records that could not be converted, and were exported as ERROR records")
                .tag("partition", partition)
                .register(registry),
            Gauge.builder(
                    "skep_records_unwritable", records, each -> each.problem().isEmpty() ? 0 : 1)
                .description("1 while the partition's records cannot be written to disk, else 0")
                .tag("partition", partition)
                .register(registry)));
  }

  synchronized void remove(int partitionId) {
    byPartition.remove(partitionId).forEach(registry::remove);
  }
}
