package io.skep.gateway.jobs;

import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.gateway.secret.JobSecrets;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.JobActivation;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.GatewayMetrics;
import io.skep.port.out.Membership;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

@Singleton
final class JobActivationUseCase implements JobActivation {
  /// What was learned of this many types is kept while nobody asks for them; of more it is
  /// forgotten at once.
  static final int MOST_IDLE_TYPES = 1_000;

  /// By [JobOrigin#queue].
  private final ConcurrentMap<String, JobLine> lines = new ConcurrentHashMap<>();

  /// Those of workers that take the jobs of several tenants, or of some processes only. What a
  /// partition tells one of them says nothing about the jobs of another.
  private final ConcurrentMap<Wanted, JobLine> shared = new ConcurrentHashMap<>();

  private final JobLine.Outside outside;

  /// @param processes `null` for all
  private record Wanted(List<String> queues, OnlyProcesses processes) {}

  @Inject
  JobActivationUseCase(
      BrokerClient brokers,
      Membership membership,
      Scheduler scheduler,
      Clock clock,
      GatewaySettings settings,
      CommandGateway commands,
      GatewayMetrics metrics,
      JobSecrets secrets) {
    this.outside =
        new JobLine.Outside(
            brokers,
            membership,
            scheduler,
            clock,
            settings,
            commands,
            new WaitingCounts(metrics),
            secrets);
    membership.onChange(_ -> forEach(JobLine::topologyChanged));
    brokers.onJobsAvailable(
        new BrokerClient.JobsAvailable() {
          @Override
          public void jobsAvailable(int partitionId, String queue) {
            JobLine line = lines.get(queue);
            // Nobody has asked for this type for long, and who asks next asks every partition.
            if (line != null) line.jobsAvailable(partitionId);
            shared.forEach(
                (wanted, each) -> {
                  if (wanted.queues().contains(queue)) each.jobsAvailable(partitionId);
                });
          }

          @Override
          public void newsLost(int nodeId) {
            forEach(line -> line.newsLost(nodeId));
          }
        });
  }

  private void forEach(Consumer<JobLine> action) {
    lines.values().forEach(action);
    shared.values().forEach(action);
  }

  @Override
  public Request activate(
      ActivateJobs command, long requestTimeoutMs, long patienceMs, Receiver receiver) {
    var longPolling = outside.settings().longPolling();
    long waitMs =
        !longPolling.enabled()
            ? -1
            : requestTimeoutMs == 0 ? longPolling.timeout().toMillis() : requestTimeoutMs;
    var request =
        new JobRequest(command, Math.min(waitMs, patienceMs), outside.clock().nanoTime(), receiver);
    enter(request);
    return request;
  }

  private void enter(JobRequest request) {
    List<String> queues = request.command.queues();
    OnlyProcesses processes = request.command.processes();
    JobLine line =
        queues.size() == 1 && processes == null
            ? lines.computeIfAbsent(queues.getFirst(), queue -> open(request, lines, queue))
            : shared.computeIfAbsent(
                new Wanted(queues, processes), wanted -> open(request, shared, wanted));
    line.enter(request, () -> enter(request));
  }

  private <K> JobLine open(JobRequest request, ConcurrentMap<K, JobLine> lines, K name) {
    return new JobLine(
        request.command.type(),
        request.command.tenantIds(),
        outside,
        () -> forgetIfTooMany(lines, name));
  }

  private static <K> void forgetIfTooMany(ConcurrentMap<K, JobLine> lines, K name) {
    if (lines.size() <= MOST_IDLE_TYPES) return;
    // Out of the map first: who finds it closed then opens another.
    lines.remove(name).close();
  }

  /// How many types are known.
  int types() {
    return lines.size() + shared.size();
  }
}
