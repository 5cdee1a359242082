package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.skep.port.out.GatewayMetrics;
import io.skep.port.out.secret.SecretMetrics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts what a gateway reports, under the names that dashboards for Zeebe and for gRPC read.
@Singleton
public final class GatewayMeters implements GatewayMetrics, SecretMetrics {
  private static final int METHODS = 100;
  private static final int STATUSES = 20;
  private static final int TENANTS = 1_000;

  private final BoundedMeters<Method> methods;
  private final JobTypeMeters<Waiting> waiting;

  /// The types with waiting requests. A type keeps its meter until it has none.
  private final ConcurrentHashMap<String, Waiting> waitingByType = new ConcurrentHashMap<>();

  private final BoundedMeters<RateCounts> requests;
  private final BoundedMeters<RateCounts> activations;
  private final AtomicInteger jobStreamClients = new AtomicInteger();
  private final AtomicInteger jobStreams = new AtomicInteger();
  private final Counter secretStoreFailures;

  @Inject
  public GatewayMeters(PrometheusMeterRegistry registry) {
    var latencies = Histogram.ofLatency("zeebe_gateway_request_latency");
    var grpcLatencies = Histogram.ofLatency("grpc_server_handled_latency_seconds");
    registry.getPrometheusRegistry().register(latencies);
    registry.getPrometheusRegistry().register(grpcLatencies);
    methods =
        new BoundedMeters<>(
            METHODS, method -> new Method(registry, latencies, grpcLatencies, method));
    waiting =
        new JobTypeMeters<>(
            registry.config().clock()::monotonicTime,
            type -> new Waiting(registry, type),
            meter -> meter.removeIfUnused(registry));
    requests = new BoundedMeters<>(TENANTS, id -> new RateCounts(registry, id, "requests"));
    activations =
        new BoundedMeters<>(TENANTS, id -> new RateCounts(registry, id, "job_activations"));
    registry.gauge("zeebe_gateway_job_stream_clients", jobStreamClients);
    registry.gauge("zeebe_gateway_job_stream_streams", jobStreams);
    secretStoreFailures =
        Counter.builder("skep_secret_store_failures")
            .description("Failed reads of the secret store or of a secret in it")
            .register(registry);
  }

  @Override
  public void secretStoreFailed() {
    secretStoreFailures.increment();
  }

  @Override
  public void started(String method) {
    Method meters = methods.of(method);
    meters.started.increment();
    meters.total.increment();
  }

  @Override
  public void ended(String method, String status, long nanos) {
    Method meters = methods.of(method);
    meters.handled.of(status).increment();
    meters.latency.record(nanos);
    meters.grpcLatency.record(nanos);
    if (!status.equals("OK")) meters.failed.of(status).increment();
  }

  @Override
  public void waiting(String jobType, int requests) {
    waitingByType.compute(
        jobType,
        (_, known) -> {
          Waiting meter = known != null ? known : waiting.of(jobType);
          meter.set(jobType, requests);
          return requests == 0 ? null : meter;
        });
  }

  @Override
  public void jobStreams(int clients, int streams) {
    jobStreamClients.lazySet(clients);
    jobStreams.lazySet(streams);
  }

  @Override
  public void rateCounted(String tenantId, boolean isActivation, boolean isAccepted) {
    RateCounts counts = (isActivation ? activations : requests).of(tenantId);
    (isAccepted ? counts.accepted : counts.rejected).increment();
  }

  private static final class RateCounts {
    private final Counter accepted;
    private final Counter rejected;

    RateCounts(MeterRegistry registry, String tenantId, String allowance) {
      accepted = counter(registry, tenantId, allowance, "accepted");
      rejected = counter(registry, tenantId, allowance, "rejected");
    }

    private static Counter counter(
        MeterRegistry registry, String tenantId, String allowance, String outcome) {
      return Counter.builder("skep_tenant_requests")
          .description(
              "Requests counted against a tenant's rate limit, by allowance (requests, job_activations) and outcome (accepted, rejected). Tenants after the first 1,000 share the value other")
          .tags("tenant", tenantId, "allowance", allowance, "outcome", outcome)
          .register(registry);
    }
  }

  private static final class Method {
    private final Counter started;
    private final Counter total;
    private final Histogram.Series latency;
    private final Histogram.Series grpcLatency;
    private final BoundedMeters<Counter> handled;
    private final BoundedMeters<Counter> failed;

    Method(MeterRegistry registry, Histogram latencies, Histogram grpcLatencies, String method) {
      started = registry.counter("grpc_server_started", "grpc_method", method);
      total = registry.counter("zeebe_gateway_total_requests", "requestType", method);
      latency = latencies.with("requestType", method);
      grpcLatency = grpcLatencies.with("grpc_method", method);
      handled =
          new BoundedMeters<>(
              STATUSES,
              status ->
                  registry.counter(
                      "grpc_server_handled", "grpc_method", method, "grpc_code", status));
      failed =
          new BoundedMeters<>(
              STATUSES,
              status ->
                  registry.counter(
                      "zeebe_gateway_failed_requests", "requestType", method, "error", status));
    }
  }

  /// Requests that wait, of one type or of all those that share a meter.
  private static final class Waiting {
    private final AtomicInteger sum = new AtomicInteger();
    private final ConcurrentHashMap<String, Integer> byType = new ConcurrentHashMap<>();
    private final Gauge gauge;

    Waiting(MeterRegistry registry, String type) {
      gauge =
          Gauge.builder("zeebe_long_polling_queued_current", sum, AtomicInteger::get)
              .tag("type", type)
              .register(registry);
    }

    boolean removeIfUnused(MeterRegistry registry) {
      if (!byType.isEmpty()) return false;
      registry.remove(gauge);
      return true;
    }

    void set(String type, int requests) {
      Integer before = requests == 0 ? byType.remove(type) : byType.put(type, requests);
      sum.addAndGet(requests - (before == null ? 0 : before));
    }
  }
}
