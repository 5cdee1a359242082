package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.port.out.PartitionMetrics.LimitUsage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// Gauges for the job limits of the partitions that this broker leads.
final class JobLimitMeters {
  private final MultiGauge active;
  private final MultiGauge waiting;
  private final MultiGauge reached;
  private final Map<Integer, List<LimitUsage>> byPartition = new HashMap<>();

  /// Never changed: another map takes its place.
  private volatile Map<Tags, LimitUsage> latest = Map.of();

  JobLimitMeters(MeterRegistry registry) {
    active = gauge("skep_job_limit_active_jobs", "Activated jobs of a limited type", registry);
    waiting =
        gauge(
            "skep_job_limit_waiting_jobs",
            "Jobs of a limited type that are ready for a worker",
            registry);
    reached =
        gauge(
            "skep_job_limit_reached",
            "1 while a limit holds back jobs from a worker, else 0",
            registry);
  }

  private static MultiGauge gauge(String name, String help, MeterRegistry registry) {
    return MultiGauge.builder(name).description(help).register(registry);
  }

  synchronized void replace(int partitionId, List<LimitUsage> limits) {
    byPartition.put(partitionId, limits);
    var all = new HashMap<Tags, LimitUsage>();
    for (var partition : byPartition.entrySet())
      for (LimitUsage usage : partition.getValue()) all.put(tags(partition.getKey(), usage), usage);
    latest = all;
    register(active, LimitUsage::active);
    register(waiting, LimitUsage::waiting);
    register(reached, usage -> usage.isReached() ? 1 : 0);
  }

  private static Tags tags(int partitionId, LimitUsage usage) {
    return Tags.of("partition", Integer.toString(partitionId))
        .and("tenant", usage.tenantId())
        .and("type", BoundedMeters.printable(usage.type()));
  }

  /// Existing series stay registered and read the latest value, so a scrape never misses one.
  private void register(MultiGauge gauge, ToLongFunction<LimitUsage> field) {
    var rows = new ArrayList<Row<?>>();
    for (Tags tags : latest.keySet()) rows.add(Row.of(tags, () -> valueOf(tags, field)));
    gauge.register(rows, false);
  }

  private long valueOf(Tags tags, ToLongFunction<LimitUsage> field) {
    LimitUsage usage = latest.get(tags);
    return usage == null ? 0 : field.applyAsLong(usage);
  }
}
