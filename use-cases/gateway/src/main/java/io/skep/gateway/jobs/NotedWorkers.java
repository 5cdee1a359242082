package io.skep.gateway.jobs;

import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.gateway.workers.Pollers;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;

/// Wraps job activation and streaming, and registers each request and stream with [Pollers].
final class NotedWorkers implements JobActivation, JobStreaming {
  private final JobActivation activation;
  private final JobStreaming streaming;
  private final Pollers pollers;

  @Inject
  NotedWorkers(JobActivationUseCase activation, JobStreamingUseCase streaming, Pollers pollers) {
    this.activation = activation;
    this.streaming = streaming;
    this.pollers = pollers;
  }

  @Override
  public JobActivation.Request activate(
      ActivateJobs command,
      long requestTimeoutMs,
      long patienceMs,
      JobActivation.Receiver receiver) {
    Pollers.Visit visit =
        pollers.begin(command.tenantIds(), command.type(), command.worker(), false);
    JobActivation.Request request =
        activation.activate(
            command, requestTimeoutMs, patienceMs, new NotedReceiver(receiver, visit));
    return () -> {
      visit.end();
      request.cancel();
    };
  }

  @Override
  public JobStreaming.Stream open(JobStreaming.Terms terms, JobStreaming.Receiver receiver) {
    JobStreaming.Stream stream = streaming.open(terms, receiver);
    return new NotedStream(
        stream, pollers.begin(terms.tenantIds(), terms.type(), terms.worker(), true));
  }

  private record NotedReceiver(JobActivation.Receiver receiver, Pollers.Visit visit)
      implements JobActivation.Receiver {
    @Override
    public boolean onJobs(List<ActivatedJob> jobs) {
      return receiver.onJobs(jobs);
    }

    @Override
    public void onDone() {
      visit.end();
      receiver.onDone();
    }

    @Override
    public void onFailure(Reply reply) {
      visit.end();
      receiver.onFailure(reply);
    }
  }

  private record NotedStream(JobStreaming.Stream stream, Pollers.Visit visit)
      implements JobStreaming.Stream {
    @Override
    public void ready() {
      stream.ready();
    }

    @Override
    public void close() {
      visit.end();
      stream.close();
    }
  }
}
