package io.skep.gateway.jobs;

import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.JobStreaming.Receiver;
import io.skep.port.in.JobStreaming.Terms;
import java.util.List;

/// The stream of a worker that takes the jobs of several tenants: one for each of them.
final class MultiTenantJobStream implements JobStreaming.Stream {
  private final List<JobStreaming.Stream> streams;

  MultiTenantJobStream(Terms terms, Receiver receiver, JobStreaming streaming) {
    var shared = new OneAtATime(receiver);
    streams =
        terms.tenantIds().stream()
            .distinct()
            .map(tenantId -> streaming.open(terms.ofTenant(tenantId), shared))
            .toList();
  }

  @Override
  public void ready() {
    streams.forEach(JobStreaming.Stream::ready);
  }

  @Override
  public void close() {
    streams.forEach(JobStreaming.Stream::close);
  }

  /// The streams know nothing of each other.
  private record OneAtATime(Receiver receiver) implements Receiver {
    @Override
    public boolean isReady() {
      synchronized (this) {
        return receiver.isReady();
      }
    }

    @Override
    public boolean onJob(ActivatedJob job) {
      synchronized (this) {
        return receiver.onJob(job);
      }
    }
  }
}
