package io.skep.simulation;

import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.JobStreaming.Terms;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/// Takes all the jobs that it can get, by long polls or by a stream alone, and completes them. It
/// never asks again unless it has got an answer, so a notification that is lost leaves it idle.
final class SteadyWorker implements JobActivation.Receiver, JobStreaming.Receiver {
  private static final long TIMEOUT_MS = 8_000;
  private static final long POLL_MS = 600_000;
  private static final List<String> TENANTS = List.of(Clients.TENANT);

  private final GatewayProcess gateway;
  private final String type;
  private final int maxJobs;
  private final LongSupplier workMs;
  private final SplittableRandom random;

  SteadyWorker(
      GatewayProcess gateway, boolean streams, LongSupplier workMs, SplittableRandom random) {
    this(gateway, Models.JOB_TYPE, 8, streams, workMs, random);
  }

  /// @param maxJobs the most that one poll asks for
  SteadyWorker(
      GatewayProcess gateway,
      String type,
      int maxJobs,
      boolean streams,
      LongSupplier workMs,
      SplittableRandom random) {
    this.type = type;
    this.maxJobs = maxJobs;
    this.workMs = workMs;
    this.gateway = gateway;
    this.random = random;
    var terms = new Terms(type, "steady", TIMEOUT_MS, List.of(), TENANTS, 1_000_000, null, false);
    gateway.machine.run(streams ? () -> gateway.streams.open(terms, this) : this::poll);
  }

  private void poll() {
    gateway.jobs.activate(
        new ActivateJobs(
            type, "steady", TIMEOUT_MS, 1 + random.nextInt(maxJobs), List.of(), TENANTS, 1_000_000),
        POLL_MS,
        this);
  }

  @Override
  public boolean onJobs(List<ActivatedJob> jobs) {
    jobs.forEach(this::onJob);
    return true;
  }

  @Override
  public void onDone() {
    gateway.machine.schedule(1, this::poll);
  }

  @Override
  public void onFailure(Reply reply) {
    gateway.machine.schedule(100, this::poll);
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public boolean onJob(ActivatedJob job) {
    var complete = new CompleteJob(job.key(), JsonObject.empty());
    gateway.machine.schedule(
        workMs.getAsLong(), () -> gateway.commands.send(complete, TIMEOUT_MS, _ -> {}));
    return true;
  }
}
