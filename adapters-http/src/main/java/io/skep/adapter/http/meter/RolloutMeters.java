package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.port.out.PartitionMetrics.RolloutState;
import java.util.ArrayList;
import java.util.List;

/// Gauges for the rollouts, on the leader of partition 1.
final class RolloutMeters {
  private final MultiGauge share;
  private final MultiGauge stopped;

  RolloutMeters(MeterRegistry registry) {
    share =
        MultiGauge.builder("skep_rollout_share")
            .description(
                "The share of new instances that a rollout gives to its version, from 0 to 1. With a condition, of those that meet it."
                    + " A release of decisions or forms alone has `release KEY` as its process, and the version 0")
            .register(registry);
    stopped =
        MultiGauge.builder("skep_rollout_stopped")
            .description(
                "1 from a rollback by the guard until it is confirmed or another version is released, and 0 while the rollout runs")
            .register(registry);
  }

  synchronized void replace(List<RolloutState> rollouts) {
    var shares = new ArrayList<Row<?>>();
    var stops = new ArrayList<Row<?>>();
    for (RolloutState rollout : rollouts) {
      Tags tags =
          Tags.of("tenant", rollout.tenantId())
              .and("process", BoundedMeters.printable(rollout.bpmnProcessId()))
              .and("version", Integer.toString(rollout.version()));
      shares.add(Row.of(tags, rollout.share()));
      stops.add(Row.of(tags, rollout.isStopped() ? 1 : 0));
    }
    share.register(shares, true);
    stopped.register(stops, true);
  }
}
