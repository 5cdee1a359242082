package io.skep.gateway.jobs;

import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.JobStreaming.Receiver;
import io.skep.port.in.JobStreaming.Terms;
import java.util.List;

/// The job stream of a worker that serves several tenants, made of one stream per tenant.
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

  /// Serializes the calls to the receiver, because the tenants' streams run independently.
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
