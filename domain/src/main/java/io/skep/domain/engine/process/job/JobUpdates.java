package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.Rejection.Reason.INVALID_ARGUMENT;
import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.UpdateJob;
import io.skep.domain.engine.process.job.JobEvent.JobPriorityUpdated;
import io.skep.domain.engine.process.job.JobEvent.JobRetriesUpdated;
import io.skep.domain.engine.process.job.JobEvent.JobTimeoutUpdated;

/// Updates the retries, the timeout and the priority of a job.
final class JobUpdates {
  private JobUpdates() {}

  static void retries(long key, int retries, Turn turn) {
    Job job = find(key, turn);
    if (job == null || !mayHaveRetries(job, retries, turn)) return;
    turn.append(new JobRetriesUpdated(job.origin(), retries));
    turn.answer(new Answer.Done(key));
  }

  static void timeout(long key, long timeoutMs, Turn turn) {
    Job job = find(key, turn);
    if (job == null || !mayHaveTimeout(job, turn)) return;
    turn.append(new JobTimeoutUpdated(job.origin(), turn.after(timeoutMs)));
    turn.answer(new Answer.Done(key));
  }

  /// Updates retries and timeout together, or neither if one is invalid.
  static void both(UpdateJob command, Turn turn) {
    Job job = find(command.jobKey(), turn);
    if (job == null || !mayHaveRetries(job, command.retries(), turn) || !mayHaveTimeout(job, turn))
      return;
    turn.append(new JobRetriesUpdated(job.origin(), command.retries()));
    turn.append(new JobTimeoutUpdated(job.origin(), turn.after(command.timeoutMs())));
    turn.answer(new Answer.Done(command.jobKey()));
  }

  static void change(ChangeJob command, Turn turn) {
    JobChanges changes = command.changes();
    if (changes == null || changes.isEmpty()) {
      turn.reject(
          INVALID_ARGUMENT,
          "Expected to update job with key '%d' with retries, a timeout or a priority, but there is none of them"
              .formatted(command.jobKey()));
      return;
    }
    Job job = find(command.jobKey(), turn);
    if (job == null) return;
    String token = command.leaseToken();
    if (!token.isEmpty() && !Leases.admits(job, token, "update", turn)) return;
    if (changes.hasRetries() && !mayHaveRetries(job, changes.retries(), turn)) return;
    if (changes.hasTimeout() && !mayHaveTimeout(job, turn)) return;

    JobOrigin origin = job.origin();
    if (changes.hasRetries()) turn.append(new JobRetriesUpdated(origin, changes.retries()));
    if (changes.hasTimeout())
      turn.append(new JobTimeoutUpdated(origin, turn.after(changes.timeoutMs())));
    if (changes.hasPriority())
      turn.append(new JobPriorityUpdated(origin.withPriority(changes.priority())));
    turn.answer(new Answer.Done(command.jobKey()));
  }

  private static Job find(long key, Turn turn) {
    Job job = turn.sender().visible(turn.state().jobs().get(key));
    if (job == null) Jobs.rejectUnknown(key, "update", turn);
    return job;
  }

  private static boolean mayHaveRetries(Job job, int retries, Turn turn) {
    if (retries >= 1) return true;
    turn.reject(
        INVALID_ARGUMENT,
        "Expected to update retries for job with key '%d' with a positive amount of retries, but the amount given was '%d'"
            .formatted(job.key(), retries));
    return false;
  }

  private static boolean mayHaveTimeout(Job job, Turn turn) {
    if (job.state() == JobState.ACTIVATED) return true;
    turn.reject(
        INVALID_STATE,
        "Expected to update the timeout of job with key '%d', but it is not active"
            .formatted(job.key()));
    return false;
  }
}
