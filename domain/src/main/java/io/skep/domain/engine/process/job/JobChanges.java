package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.UpdateJob;

/// What an update changes of a job. Each value counts only with the flag before it.
///
/// @param retries 1 or more
/// @param timeoutMs counts from the update; only for a job that a worker has
/// @param priority any; jobs with a higher one are handed out before
public record JobChanges(
    boolean hasRetries,
    int retries,
    boolean hasTimeout,
    long timeoutMs,
    boolean hasPriority,
    int priority) {

  /// Changes nothing.
  public static final JobChanges NONE = new JobChanges(false, 0, false, 0, false, 0);

  public JobChanges withRetries(int retries) {
    return new JobChanges(true, retries, hasTimeout, timeoutMs, hasPriority, priority);
  }

  public JobChanges withTimeout(long timeoutMs) {
    return new JobChanges(hasRetries, retries, true, timeoutMs, hasPriority, priority);
  }

  public JobChanges withPriority(int priority) {
    return new JobChanges(hasRetries, retries, hasTimeout, timeoutMs, true, priority);
  }

  public boolean isEmpty() {
    return !hasRetries && !hasTimeout && !hasPriority;
  }

  /// The command that makes these changes: one that older brokers run too, where there is one.
  ///
  /// @param leaseToken has to be that of the job's lease; empty for no such check
  public Command of(long jobKey, String leaseToken) {
    if (hasPriority || isEmpty() || !leaseToken.isEmpty())
      return new ChangeJob(jobKey, this, leaseToken);
    if (!hasTimeout) return new UpdateJobRetries(jobKey, retries);
    if (!hasRetries) return new UpdateJobTimeout(jobKey, timeoutMs);
    return new UpdateJob(jobKey, retries, timeoutMs);
  }
}
