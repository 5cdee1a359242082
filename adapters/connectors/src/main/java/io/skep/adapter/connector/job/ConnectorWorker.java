package io.skep.adapter.connector.job;

import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.port.in.JobActivation;
import io.skep.port.in.TopologyQuery;
import io.skep.port.out.ConnectorMetrics;
import io.skep.port.out.ProviderPauses;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SpanSink;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Does the jobs of outbound connectors, as any worker would through the gateway's ports.
public final class ConnectorWorker {
  /// A body is there again as a text, a tree, values of FEEL and a command.
  private static final int COPIES = 32;

  private static final Duration TIME_TO_GIVE_BACK = Duration.ofSeconds(2);

  private final List<JobPoller> pollers;
  private final JobTenants tenants;

  /// @param connectors those that the settings switch off are left out
  public ConnectorWorker(
      List<Outbound> connectors,
      ConnectorCore core,
      JobActivation activation,
      TopologyQuery topology,
      Scheduler scheduler,
      ConnectorMetrics metrics,
      SpanSink spans,
      Supplier<ProviderPauses> pauses) {
    this(connectors, core, activation, topology, scheduler, metrics, spans, pauses, Ticker.SYSTEM);
  }

  ConnectorWorker(
      List<Outbound> connectors,
      ConnectorCore core,
      JobActivation activation,
      TopologyQuery topology,
      Scheduler scheduler,
      ConnectorMetrics metrics,
      SpanSink spans,
      Supplier<ProviderPauses> pauses,
      Ticker ticker) {
    List<Outbound> served =
        connectors.stream().filter(connector -> core.settings().serves(connector.type())).toList();
    long largeBytes = (long) COPIES * core.settings().http().maxBodyBytes();
    var large =
        new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / largeBytes, 1, 1_000), true);
    var undelivered = new UndeliveredOutcomes(Runtime.getRuntime().maxMemory() / 32);
    var shared =
        new JobRun.Shared(
            core,
            new Models(core.cluster(), core.feel().reader()),
            large,
            undelivered,
            new Refusals(pauses),
            ticker,
            scheduler,
            metrics,
            spans);
    tenants =
        new JobTenants(
            served.stream().map(Outbound::type).toList(), core.cluster(), topology, scheduler);
    pollers =
        served.stream()
            .map(connector -> new JobPoller(connector, activation, tenants::known, shared))
            .toList();
  }

  public void start() {
    pollers.forEach(JobPoller::start);
    if (!pollers.isEmpty()) tenants.watch(() -> pollers.forEach(JobPoller::wake));
  }

  /// Lets the jobs that run end. Those that take longer are given back with their retries.
  public void stop(Duration grace) {
    tenants.stop();
    pollers.forEach(JobPoller::stopAsking);
    awaitJobs(grace);
    pollers.forEach(JobPoller::interruptJobs);
    awaitJobs(TIME_TO_GIVE_BACK);
  }

  private void awaitJobs(Duration atMost) {
    long endNanos = System.nanoTime() + atMost.toNanos();
    pollers.forEach(poller -> poller.awaitJobs(endNanos));
  }
}
