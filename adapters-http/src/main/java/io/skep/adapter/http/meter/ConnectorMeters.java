package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.skep.port.out.ConnectorMetrics;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts the jobs of connectors. To be made once. It is no singleton, whose factory would be
/// loaded with connectors off.
public final class ConnectorMeters implements ConnectorMetrics {
  private final PrometheusMeterRegistry registry;
  private final Histogram durations = Histogram.ofLatency("skep_connector_job_seconds");
  private final Map<String, OfType> byType = new ConcurrentHashMap<>();

  private record OfType(AtomicInteger running, AtomicInteger waiting, Histogram.Series duration) {}

  @Inject
  ConnectorMeters(PrometheusMeterRegistry registry) {
    this.registry = registry;
    registry.getPrometheusRegistry().register(durations);
  }

  @Override
  public void jobBegan(String type) {
    of(type).running().incrementAndGet();
  }

  @Override
  public void jobWaits(String type, boolean isWaiting) {
    of(type).waiting().addAndGet(isWaiting ? 1 : -1);
  }

  @Override
  public void jobEnded(String type, Outcome outcome, long nanos) {
    of(type).running().decrementAndGet();
    of(type).duration().record(nanos);
    String name = outcome.name().toLowerCase(Locale.ROOT);
    registry.counter("skep_connector_jobs", "type", type, "outcome", name).increment();
  }

  private OfType of(String type) {
    return byType.computeIfAbsent(
        type,
        _ -> {
          var running = new AtomicInteger();
          registry.gauge("skep_connector_running_jobs", Tags.of("type", type), running);
          var waiting = new AtomicInteger();
          registry.gauge("skep_connector_waiting_jobs", Tags.of("type", type), waiting);
          return new OfType(running, waiting, durations.with("type", type));
        });
  }
}
