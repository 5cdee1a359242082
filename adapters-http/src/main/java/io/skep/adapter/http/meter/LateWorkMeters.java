package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.domain.cluster.Routing;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.LateWork;
import io.skep.port.in.query.LateWork.LateInstances;
import io.skep.port.in.query.LateWork.OverdueTasks;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Gauges of the cluster's overdue tasks and late instances, on the leader of partition 1. Only a
/// scrape starts the counts, at most once a minute, and it does not wait for them.
@Singleton
public final class LateWorkMeters {
  private static final long PERIOD_NANOS = 60_000_000_000L;
  private static final int MAX_PROCESSES = 200;
  private static final Tags OTHER = Tags.of("tenant", "", "process", BoundedMeters.OTHER);

  private final MeterRegistry registry;
  private final NodeStatus status;
  private final LateWork late;
  private final MultiGauge tasks;
  private final MultiGauge instances;
  private long countedAtNanos;

  @Inject
  public LateWorkMeters(MeterRegistry registry, NodeStatus status, LateWork late) {
    this.registry = registry;
    this.status = status;
    this.late = late;
    countedAtNanos = nanos() - PERIOD_NANOS;
    tasks =
        MultiGauge.builder("skep_overdue_tasks")
            .description("Open user tasks that are past their due dates")
            .register(registry);
    instances =
        MultiGauge.builder("skep_late_instances")
            .description(
                "Instances that have run for longer than the target time of their process, and are not suspended")
            .register(registry);
  }

  private long nanos() {
    return registry.config().clock().monotonicTime();
  }

  /// To be called before a scrape.
  public synchronized void refresh() {
    if (!leadsFirstPartition()) {
      show(tasks, Map.of());
      show(instances, Map.of());
    } else if (nanos() - countedAtNanos >= PERIOD_NANOS) {
      countedAtNanos = nanos();
      showWhenCounted(
          tasks,
          late.overdueTasks(TenantScope.OFF),
          each -> tagsOf(each.tenantId(), each.processId()),
          OverdueTasks::count);
      showWhenCounted(
          instances,
          late.lateInstances(
              TenantScope.OFF, ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE)),
          each -> tagsOf(each.definition().tenantId(), each.definition().id()),
          LateInstances::count);
    }
  }

  private boolean leadsFirstPartition() {
    return status.partitions().stream()
        .anyMatch(
            each ->
                each.partitionId() == Routing.DEPLOYMENT_PARTITION && each.role().equals("LEADER"));
  }

  private static Tags tagsOf(String tenantId, String processId) {
    return processId.length() > BoundedMeters.MOST_CHARS
        ? OTHER
        : Tags.of("tenant", tenantId, "process", BoundedMeters.printable(processId));
  }

  /// A count that fails leaves the last values. The alerts of partitions and of the history report
  /// its cause.
  private static <T> void showWhenCounted(
      MultiGauge gauge,
      CompletionStage<List<T>> counted,
      Function<T, Tags> tags,
      ToLongFunction<T> count) {
    var _ =
        counted.thenAccept(
            all -> {
              var sums = new HashMap<Tags, Long>();
              for (T each : all) sums.merge(tags.apply(each), count.applyAsLong(each), Long::sum);
              show(gauge, sums);
            });
  }

  private static void show(MultiGauge gauge, Map<Tags, Long> counts) {
    var shown = new HashMap<Tags, Long>();
    for (Map.Entry<Tags, Long> each :
        counts.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .toList())
      shown.merge(shown.size() < MAX_PROCESSES ? each.getKey() : OTHER, each.getValue(), Long::sum);
    var rows = new ArrayList<Row<?>>();
    shown.forEach((tags, count) -> rows.add(Row.of(tags, count)));
    gauge.register(rows, true);
  }
}
