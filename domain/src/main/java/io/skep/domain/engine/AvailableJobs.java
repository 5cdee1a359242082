package io.skep.domain.engine;

import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.Leases;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Collects in an [Outcome] the job types whose workers must be notified.
@NullMarked
final class AvailableJobs {
  private final State state;
  private final Outcome outcome;

  AvailableJobs(State state, Outcome outcome) {
    this.state = state;
    this.outcome = outcome;
  }

  /// Records the queue of a changed job, if a worker can activate the job now.
  ///
  /// @param jobKey 0 for none
  void note(long jobKey) {
    if (jobKey == 0) return;
    Job job = state.jobs().get(jobKey);
    if (job != null
        && state.jobs().isActivatable(job)
        && !outcome.availableJobTypes.contains(job.queue())) {
      outcome.availableJobTypes.add(job.queue());
    }
  }

  /// See [Turn#announceJobs].
  void announce(String plainQueue) {
    for (String queue : List.of(plainQueue, Leases.queueOf(plainQueue))) {
      if (!state.jobs().hasActivatable(queue) || outcome.releasedQueues.contains(queue)) continue;
      outcome.releasedQueues.add(queue);
      if (!outcome.availableJobTypes.contains(queue)) outcome.availableJobTypes.add(queue);
    }
  }
}
