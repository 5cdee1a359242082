package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.port.in.NodeStatus;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;

/// Meters of a broker's clock and of the time of the partitions that it leads.
@Singleton
public final class ClockMeters {
  private final NodeStatus status;
  private final MultiGauge ahead;

  @Inject
  public ClockMeters(MeterRegistry registry, NodeStatus status) {
    this.status = status;
    Gauge.builder("skep_clock_wrong", status, each -> each.clock().problem().isEmpty() ? 0 : 1)
        .description("1 while the system clock has jumped or differs from other brokers', else 0")
        .strongReference(true)
        .register(registry);
    Gauge.builder("skep_clock_offset", status, each -> each.clock().offsetMs() / 1_000.0)
        .description(
            "How far the system clock is ahead of the time that the broker uses, negative if it is behind")
        .baseUnit("seconds")
        .strongReference(true)
        .register(registry);
    ahead =
        MultiGauge.builder("skep_partition_time_ahead")
            .description("How far the time of a partition is ahead of its leader's")
            .baseUnit("seconds")
            .register(registry);
  }

  /// To be called before a scrape.
  public void refresh() {
    var rows = new ArrayList<Row<?>>();
    status
        .clock()
        .aheadMs()
        .forEach((id, ms) -> rows.add(Row.of(Tags.of("partition", id.toString()), ms / 1_000.0)));
    ahead.register(rows, true);
  }
}
