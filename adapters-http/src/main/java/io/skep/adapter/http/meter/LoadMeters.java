package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.port.in.LoadReport;
import io.skep.port.in.LoadReport.PartitionLoad;
import io.skep.port.in.LoadReport.Stall;
import io.skep.port.in.NodeStatus;
import java.util.ArrayList;

/// Meters of the heap guard, holds, stalls and safe mode.
final class LoadMeters {
  private final NodeStatus status;
  private final MultiGauge held;
  private final MultiGauge stalled;
  private final MultiGauge safeMode;
  private volatile LoadReport report = LoadReport.NONE;

  LoadMeters(MeterRegistry registry, NodeStatus status) {
    this.status = status;
    Gauge.builder("skep_heap_pressure", this, meters -> meters.report.heapPressure())
        .description(
            "0 while the heap has room, 1 while fast growth is slowed down, 2 while the heap is short, and 3 while it is full. It is 0 on a gateway")
        .register(registry);
    Gauge.builder(
            "skep_heap_guard_closed", this, meters -> meters.report.heapRefusal().isEmpty() ? 0 : 1)
        .description("1 while the broker's heap is too full to start any process")
        .register(registry);
    held =
        MultiGauge.builder("skep_process_held")
            .description(
                "For how long the process has been held because it grows while the heap is short. Only for the ten oldest holds")
            .baseUnit("seconds")
            .register(registry);
    stalled =
        MultiGauge.builder("skep_partition_stalled")
            .description(
                "For how long the replica has been running one log entry, from 10 seconds on. The labels name the running process, if there is one")
            .baseUnit("seconds")
            .register(registry);
    safeMode =
        MultiGauge.builder("skep_safe_mode")
            .description(
                "1 if the broker leads the partition in safe mode, or will enter safe mode when it leads")
            .register(registry);
  }

  /// To be called before a scrape.
  void refresh() {
    LoadReport now = status.load();
    report = now;
    var holds = new ArrayList<Row<?>>();
    var stalls = new ArrayList<Row<?>>();
    var modes = new ArrayList<Row<?>>();
    for (PartitionLoad each : now.partitions()) {
      int id = each.partitionId();
      modes.add(Row.of(Tags.of("partition", Integer.toString(id)), each.isSafeMode() ? 1 : 0));
      each.heldMs().entrySet().stream()
          .limit(UsageMeters.LARGEST)
          .map(hold -> Row.of(UsageMeters.tags(id, hold.getKey()), hold.getValue() / 1_000.0))
          .forEach(holds::add);
      Stall stall = each.stall();
      if (stall != null)
        stalls.add(Row.of(UsageMeters.tags(id, stall.process()), stall.forMs() / 1_000.0));
    }
    held.register(holds, true);
    stalled.register(stalls, true);
    safeMode.register(modes, true);
  }
}
