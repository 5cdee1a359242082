package io.skep.partition.jobs;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobTable;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.partition.jobs.JobStreams.Offers;
import io.skep.partition.state.EngineObserver;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.BrokerClient.JobsAvailable;
import java.util.List;
import java.util.Set;

/// Tells those who wait for jobs of a partition, on its leader, what turns have changed: streams
/// are offered what became available, gateways that found nothing are told of the rest.
///
/// To be used in turn only.
public final class JobNews {
  private final EngineTurns turns;
  private final EngineObserver observer;
  private final JobWaiters waiters;
  private final JobStreams streams;
  private final LimitTurns limitTurns;
  private final JobReporter jobReporter;

  public JobNews(
      EngineTurns turns,
      EngineObserver observer,
      JobWaiters waiters,
      JobStreams streams,
      LimitTurns limitTurns,
      JobReporter jobReporter) {
    this.turns = turns;
    this.observer = observer;
    this.waiters = waiters;
    this.streams = streams;
    this.limitTurns = limitTurns;
    this.jobReporter = jobReporter;
  }

  private State state() {
    return turns.engine().state();
  }

  private JobTable jobs() {
    return state().jobs();
  }

  /// Whoever waits is told after all of the entry is applied; by then somebody may have the jobs
  /// already.
  ///
  /// @param outcome of a turn that has been observed
  /// @param later takes what is to be done then
  public void turned(Outcome outcome, List<Runnable> later) {
    Set<String> limited = state().quotas().queues();
    streams.limit(limited);
    jobReporter.turned(outcome.events(), state());
    if (streams.open() > 0) streams.noteFinished(outcome, later);
    Offers offers = streams.open() == 0 ? Offers.NONE : streams.offer(outcome, state());
    for (String queue : outcome.availableJobTypes()) {
      if (Leases.isLeased(queue) && jobs().hasActivatable(queue)) waiters.noteJobs(queue);
      boolean isOffered = offers.taken().contains(queue);
      if (isOffered) later.add(() -> streams.dispatch(queue));
      if (limited.contains(Leases.plainQueueOf(queue)) || outcome.releasedQueues().contains(queue))
        later.add(() -> fetch(queue));
      if (!isOffered || offers.left().contains(queue) || outcome.releasedQueues().contains(queue))
        later.add(() -> tell(queue));
    }
    for (String queue : observer.handedOutQueues()) endIfNone(queue);
  }

  private void fetch(String queue) {
    if (!JobWaits.isWorthAsking(queue, state())) return;
    if (state().quotas().queues().contains(Leases.plainQueueOf(queue))) limitTurns.fetch(queue);
    else streams.fetch(queue);
  }

  private void tell(String queue) {
    if (JobWaits.isWorthAsking(queue, state())) waiters.jobsAvailable(queue);
  }

  private void endIfNone(String queue) {
    if (!jobs().hasActivatable(queue)) waiters.exhausted(queue);
    else if (!JobWaits.isWorthAsking(queue, state())) waiters.heldBack(queue);
  }

  /// A stream's request is about to be answered.
  public void answering(StreamJobs request, Answer answer) {
    if (!state().quotas().isEmpty()
        && answer instanceof JobsActivated(var jobs, _)
        && !jobs.isEmpty()) limitTurns.streamed(request.queues(), state().quotas().queues());
  }

  /// A request is about to be answered. If it finds no jobs, its gateway will be told of the next.
  /// So will one that is told only which processes have jobs: none of them may be its worker's.
  public void answering(ActivateJobs request, JobsAvailable session, Answer answer) {
    if (!state().quotas().isEmpty() && answer instanceof JobsActivated(var jobs, _))
      limitTurns.polled(request.queues(), !jobs.isEmpty());
    if (answer instanceof JobsActivated(var jobs, boolean truncated)) {
      streams.polled(request, !truncated && jobs.size() < request.maxJobs());
      if (!jobs.isEmpty() || truncated) return;
    }
    // Streams may have taken what was there without anybody being told that it has gone.
    for (String queue : request.queues()) {
      endIfNone(queue);
      waiters.wait(queue, session);
    }
  }
}
