package io.skep.gateway.jobs;

import io.skep.port.out.GatewayMetrics;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// Sums the waiting requests of a job type over all its [JobLine]s, and reports the sum as a
/// metric. Thread-safe.
final class WaitingCounts {
  private final ConcurrentMap<String, Integer> counts = new ConcurrentHashMap<>();
  private final GatewayMetrics metrics;

  WaitingCounts(GatewayMetrics metrics) {
    this.metrics = metrics;
  }

  /// @param more the change of the count; negative for a decrease
  void add(String name, int more) {
    counts.compute(
        name,
        (_, before) -> {
          int now = (before == null ? 0 : before) + more;
          metrics.waiting(name, now);
          return now == 0 ? null : now;
        });
  }
}
