package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.job.JobEvent.JobFailed;
import io.skep.domain.engine.process.job.JobEvent.JobTimedOut;

/// Handles a job whose worker has not responded in time. The job goes to the back of its queue, or
/// gets an incident if it has reached [RetryPolicy#maxTimeouts].
final class JobTimeouts {
  private JobTimeouts() {}

  static void timeOut(Job job, Turn turn) {
    JobOrigin origin = job.origin();
    // A worker cannot complete the job of a suspended instance, or during the catch-up that
    // follows, so that timeout does not count.
    if (turn.replays(Replayed.UNCOUNTED_JOB_TIMEOUTS)
        || turn.state().elements().isHeldByCatchUp(job)
        || turn.state().elements().suspended().has(origin.place().processInstanceKey())) {
      turn.append(new JobTimedOut(origin));
      return;
    }
    int timeouts = Math.min(origin.timeouts(), Integer.MAX_VALUE - 1) + 1;
    turn.append(new JobTimedOut(origin.withTimeouts(timeouts).withPosition(turn.nextKey())));
    int max = Retries.maxTimeouts(origin, turn);
    if (max == 0 || timeouts < max) return;
    String message =
        "The job timed out %s, and its retry policy has maxTimeouts %d. Check the worker and its job timeout, then update the retries and resolve the incident."
            .formatted(timeouts == 1 ? "once" : timeouts + " times", max);
    turn.append(new JobFailed(job.origin().withFailures(0).withTimeouts(0), 0, 0, message));
    Incidents.raise(job, Jobs.noRetries(origin.kind()), message, turn);
  }
}
