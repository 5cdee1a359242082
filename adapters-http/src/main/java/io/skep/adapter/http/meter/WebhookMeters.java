package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.skep.port.out.WebhookMetrics;
import jakarta.inject.Inject;

/// Counts the requests to webhooks. Made once, and only where webhooks are on.
public final class WebhookMeters implements WebhookMetrics {
  private static final int PROCESSES = 200;
  private static final int STATUSES = 30;

  private final BoundedMeters<OfProcess> processes;

  private record OfProcess(BoundedMeters<Counter> requests, Histogram.Series latency) {}

  @Inject
  WebhookMeters(PrometheusMeterRegistry registry) {
    var latencies = Histogram.ofLatency("skep_webhook_request_seconds");
    registry.getPrometheusRegistry().register(latencies);
    processes =
        new BoundedMeters<>(
            PROCESSES,
            process ->
                new OfProcess(
                    new BoundedMeters<>(
                        STATUSES,
                        status ->
                            registry.counter(
                                "skep_webhook_requests", "process", process, "status", status)),
                    latencies.with("process", process)));
  }

  @Override
  public void answered(String bpmnProcessId, int status, long nanos) {
    OfProcess meters = processes.of(bpmnProcessId);
    meters.requests().of(Integer.toString(status)).increment();
    meters.latency().record(nanos);
  }
}
