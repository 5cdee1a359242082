package io.skep.partition.jobs;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.EndJobStream;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.log.Pending;
import io.skep.partition.log.Sequencer;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.Reply;
import java.util.List;

/// Manages the job requests that wait at a partition's leader: long polls in [JobWaiters] and
/// streams in [JobStreams]. Both are reset when the leadership changes.
public final class JobRequests implements LeaderDuty {
  /// The action label of the job metric when a worker without leases skips leased jobs.
  public static final String SKIPPED = "skipped";

  private final int partitionId;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final Sequencer sequencer;
  private final JobWaiters jobWaiters;
  private final JobStreams jobStreams;

  public JobRequests(
      int partitionId,
      Clock clock,
      PartitionMetrics metrics,
      Sequencer sequencer,
      JobWaiters jobWaiters,
      JobStreams jobStreams) {
    this.partitionId = partitionId;
    this.clock = clock;
    this.metrics = metrics;
    this.sequencer = sequencer;
    this.jobWaiters = jobWaiters;
    this.jobStreams = jobStreams;
  }

  @Override
  public void prepare(Engine engine) {
    jobWaiters.reset();
    jobStreams.refuseAll(sequencer::refuseNotLeader);
    jobStreams.limit(engine.state().quotas().queues());
    for (String queue : engine.state().jobs().activatableQueues()) {
      jobWaiters.noteJobs(queue);
      jobWaiters.jobsAvailable(queue);
    }
  }

  @Override
  public void start(Engine engine) {
    jobStreams.lead();
  }

  @Override
  public void stop() {
    jobWaiters.reset();
    refuseStreams();
  }

  /// Whether there are jobs for a request. If not, the gateway is notified when jobs are available.
  public boolean hasJobsOrWait(ActivateJobs request, JobsAvailable session) {
    List<String> queues = request.queues();
    if (!request.withLease() && jobWaiters.hasLeased(queues))
      metrics.job(partitionId, SKIPPED, request.type());
    boolean hasJobs = jobWaiters.hasJobsOrWait(queues, session);
    if (!hasJobs) jobStreams.polled(request, true);
    return hasJobs;
  }

  /// Opens or ends a stream.
  public void stream(
      Command command, byte[] encoded, JobsAvailable session, Reply.Listener listener) {
    var pending = new Pending(command, encoded, session, listener, false, clock.nanoTime());
    if (command instanceof EndJobStream(long streamId, String queue)) {
      jobStreams.end(queue, session, streamId);
      pending.answer(new Answer.Done(0));
    } else if (!jobStreams.await(pending)) sequencer.refuseNotLeader(pending);
    countStreams();
  }

  private void countStreams() {
    metrics.openJobStreams(partitionId, jobStreams.open());
  }

  /// Refuses all streams, so that their gateways look for the new leader.
  public void refuseStreams() {
    jobStreams.refuseAll(sequencer::refuseNotLeader);
    countStreams();
  }

  /// Removes the polls and streams of a gateway that has disconnected.
  public void forget(JobsAvailable session) {
    jobWaiters.forget(session);
    jobStreams.forget(session);
    countStreams();
  }
}
