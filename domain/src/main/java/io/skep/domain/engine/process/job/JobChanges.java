package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobTimeout;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.UpdateJob;

/// The changes that an update makes to a job. Each value applies only if the flag before it is set.
///
/// @param retries 1 or more
/// @param timeoutMs counts from the update; only for an activated job
/// @param priority any number; jobs with a higher priority are activated first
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

  /// The command that makes these changes. Prefers a command that older brokers also support.
  ///
  /// @param leaseToken must match the job's lease; empty to skip the check
  public Command of(long jobKey, String leaseToken) {
    if (hasPriority || isEmpty() || !leaseToken.isEmpty())
      return new ChangeJob(jobKey, this, leaseToken);
    if (!hasTimeout) return new UpdateJobRetries(jobKey, retries);
    if (!hasRetries) return new UpdateJobTimeout(jobKey, timeoutMs);
    return new UpdateJob(jobKey, retries, timeoutMs);
  }
}
