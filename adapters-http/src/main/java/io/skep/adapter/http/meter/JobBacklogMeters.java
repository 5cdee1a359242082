package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.skep.port.out.PartitionMetrics.JobBacklog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Gauges for the waiting jobs of the partitions that this broker leads.
final class JobBacklogMeters {
  private static final Comparator<JobBacklog> LARGEST_FIRST =
      Comparator.comparingLong(JobBacklog::waiting).reversed();

  private final MeterRegistry registry;
  private final Map<Integer, Map<Tags, Series>> byPartition = new HashMap<>();

  private record Report(JobBacklog backlog, long atNanos) {}

  JobBacklogMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  /// Existing series stay registered, so a scrape never misses one.
  synchronized void replace(int partitionId, List<JobBacklog> backlogs) {
    var shown = new HashMap<Tags, JobBacklog>();
    for (JobBacklog each : backlogs.stream().sorted(LARGEST_FIRST).toList()) {
      Tags tags =
          shown.size() < JobTypeMeters.LIMIT && JobTypeMeters.isLabel(each.type())
              ? Tags.of("tenant", each.tenantId(), "type", BoundedMeters.printable(each.type()))
              : Tags.of("tenant", BoundedMeters.OTHER, "type", BoundedMeters.OTHER);
      shown.merge(
          tags.and("partition", Integer.toString(partitionId)), each, JobBacklogMeters::combine);
    }
    Map<Tags, Series> series = byPartition.computeIfAbsent(partitionId, _ -> new HashMap<>());
    series.forEach(
        (tags, each) -> {
          if (!shown.containsKey(tags)) each.remove();
        });
    series.keySet().retainAll(shown.keySet());
    shown.forEach(
        (tags, backlog) -> {
          var report = new Report(backlog, nanos());
          series.computeIfAbsent(tags, _ -> new Series(tags, report)).latest = report;
        });
  }

  private static JobBacklog combine(JobBacklog one, JobBacklog other) {
    return new JobBacklog(
        one.tenantId(),
        one.type(),
        one.waiting() + other.waiting(),
        Math.max(one.unservedMs(), other.unservedMs()));
  }

  private long nanos() {
    return registry.config().clock().monotonicTime();
  }

  private final class Series {
    private final Gauge waiting;
    private final Gauge unserved;
    private volatile Report latest;

    Series(Tags tags, Report first) {
      latest = first;
      waiting =
          Gauge.builder("skep_jobs_waiting", () -> latest.backlog.waiting())
              .description("Jobs that wait to be activated, including paused ones")
              .tags(tags)
              .register(registry);
      unserved =
          Gauge.builder("skep_jobs_unserved_seconds", this::unservedSeconds)
              .description(
                  "How long jobs have waited without any being activated. It is 0 for user tasks, and while a pause or a limit holds the jobs back. A new leader starts at 0")
              .tags(tags)
              .register(registry);
    }

    /// An idle partition sends no further report, so the time since the last one is added.
    private double unservedSeconds() {
      Report report = latest;
      long ms = report.backlog.unservedMs();
      return ms < 0 ? 0 : ms / 1e3 + (nanos() - report.atNanos) / 1e9;
    }

    void remove() {
      registry.remove(waiting);
      registry.remove(unserved);
    }
  }
}
