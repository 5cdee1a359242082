package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobEvent.JobFailed;
import io.skep.domain.engine.process.job.JobEvent.JobRecurred;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import org.jspecify.annotations.Nullable;

/// Decides when a failed job is retried.
///
/// The worker's backoff takes precedence, then the job type's [RetryPolicy], then the model's
/// policy. An error is not retried if either policy excludes it.
final class Retries {
  private Retries() {}

  /// The event for a job that a worker fails, with its remaining retries and retry time.
  ///
  /// @param message the error message as it is stored
  static JobFailed failure(Job job, FailJob command, String message, Turn turn) {
    JobOrigin origin = job.origin();
    boolean hasPolicies = !turn.replays(Replayed.NO_RETRY_POLICIES);
    RetryPolicy ofType = hasPolicies ? ofType(origin, turn) : null;
    RetryPolicy ofModel = hasPolicies ? ofModel(origin.place()) : null;
    int retries = command.retries();
    if (retries > 0 && (givesUp(ofType, command) || givesUp(ofModel, command))) retries = 0;
    // Reset the counters, so that the job starts with the first backoff after its incident.
    if (retries <= 0)
      return new JobFailed(origin.withFailures(0).withTimeouts(0), retries, 0, message);
    // Clients send 0 if their handler sets no backoff.
    if (command.backoffMs() > 0)
      return new JobFailed(origin, retries, turn.after(command.backoffMs()), message);
    RetryPolicy policy = ofType != null && ofType.hasBackoff() ? ofType : ofModel;
    if (policy == null || !policy.hasBackoff()) return new JobFailed(origin, retries, 0, message);
    // Failures are counted separately, because workers and operators can set the retries freely.
    int failure = Math.min(origin.failures(), Integer.MAX_VALUE - 1) + 1;
    long ms = policy.backoffMs(failure, (turn.seed() * 31 + job.key()) * 31 + failure);
    return new JobFailed(
        origin.withFailures(failure), retries, ms == 0 ? 0 : turn.after(ms), message);
  }

  /// The number of timeouts at which a job gets an incident; 0 for no limit.
  static int maxTimeouts(JobOrigin origin, Turn turn) {
    RetryPolicy ofType = ofType(origin, turn);
    if (ofType != null && ofType.maxTimeouts() > 0) return ofType.maxTimeouts();
    RetryPolicy ofModel = ofModel(origin.place());
    return ofModel == null ? 0 : ofModel.maxTimeouts();
  }

  static @Nullable RetryPolicy ofType(JobOrigin origin, Turn turn) {
    JobTypeSetting setting = turn.state().jobTypes().of(origin);
    return setting == null ? null : setting.retryPolicy();
  }

  private static @Nullable RetryPolicy ofModel(Place place) {
    return place.definition().model().retryPolicy(place.element().id());
  }

  private static boolean givesUp(@Nullable RetryPolicy policy, FailJob command) {
    return policy != null && policy.givesUpOn(command.errorMessage());
  }

  static void endBackoff(long key, Turn turn) {
    Job job = turn.sender().visible(turn.state().jobs().get(key));
    if (job == null) {
      Jobs.rejectUnknown(key, "retry", turn);
    } else if (job.state() != JobState.FAILED || job.dueAtMs() == 0) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected job with key '%d' to wait in a back-off, but %s".formatted(key, doing(job)));
    } else {
      turn.append(new JobRecurred(job.origin()));
      turn.answer(new Answer.Done(key));
    }
  }

  private static String doing(Job job) {
    return switch (job.state()) {
      case ACTIVATABLE -> "it waits for a worker";
      case ACTIVATED -> "a worker has it";
      case FAILED, ERROR_THROWN -> "it has an incident: resolve that";
    };
  }
}
