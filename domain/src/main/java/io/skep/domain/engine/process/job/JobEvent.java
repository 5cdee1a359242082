package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.usertask.TaskEntry;
import org.jspecify.annotations.Nullable;

/// What has become of jobs.
public sealed interface JobEvent extends Event {
  JobOrigin origin();

  @Override
  default long key() {
    return origin().key();
  }

  record JobCreated(JobOrigin origin, int retries) implements JobEvent {}

  /// @param origin with the lease of this activation, if it has one
  /// @param deadlineMs until when the worker has it, epoch milliseconds
  record JobActivated(JobOrigin origin, String worker, long deadlineMs) implements JobEvent {}

  /// @param entry `null` unless it is the job of a user task
  record JobCompleted(JobOrigin origin, @Nullable TaskEntry entry) implements JobEvent {}

  /// @param againAtMs when it may be activated again, epoch milliseconds; 0 for at once
  record JobFailed(JobOrigin origin, int retries, long againAtMs, String errorMessage)
      implements JobEvent {}

  /// Its worker's time is over.
  ///
  /// @param origin with its new position and count of timeouts
  record JobTimedOut(JobOrigin origin) implements JobEvent {}

  /// Its back-off is over.
  record JobRecurred(JobOrigin origin) implements JobEvent {}

  /// It did not reach its worker.
  record JobYielded(JobOrigin origin) implements JobEvent {}

  /// It cannot be handed out until somebody repairs it.
  record JobBlocked(JobOrigin origin) implements JobEvent {}

  /// Its worker met an error that nobody catches.
  record JobErrorThrown(JobOrigin origin, String errorCode, String errorMessage)
      implements JobEvent {}

  record JobRetriesUpdated(JobOrigin origin, int retries) implements JobEvent {}

  record JobTimeoutUpdated(JobOrigin origin, long deadlineMs) implements JobEvent {}

  /// @param origin with the new priority
  record JobPriorityUpdated(JobOrigin origin) implements JobEvent {}

  /// Its process instance is suspended, so it is not handed out.
  record JobSuspended(JobOrigin origin) implements JobEvent {}

  /// Its process instance was resumed, so it can be handed out.
  record JobResumed(JobOrigin origin) implements JobEvent {}

  /// The job of a user task is for somebody else, or for nobody.
  ///
  /// @param origin with the headers that it has from now on
  record JobAssigned(JobOrigin origin) implements JobEvent {}

  record JobCanceled(JobOrigin origin) implements JobEvent {}
}
