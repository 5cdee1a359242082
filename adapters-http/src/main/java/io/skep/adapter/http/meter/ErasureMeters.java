package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.NodeStatus.PartitionReport;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;

/// The meter of erasures that have not left a replica's files.
@Singleton
public final class ErasureMeters {
  private final NodeStatus status;
  private final MultiGauge pending;

  @Inject
  public ErasureMeters(MeterRegistry registry, NodeStatus status) {
    this.status = status;
    pending =
        MultiGauge.builder("skep_erasure_pending")
            .description("1 while files of the replica may have values that were erased")
            .register(registry);
  }

  /// To be called before a scrape.
  public void refresh() {
    var rows = new ArrayList<Row<?>>();
    for (PartitionReport each : status.partitions()) {
      boolean isPending = each.erasure() != null && !each.erasure().left().isEmpty();
      Tags partition = Tags.of("partition", Integer.toString(each.partitionId()));
      rows.add(Row.of(partition, isPending ? 1 : 0));
    }
    pending.register(rows, true);
  }
}
