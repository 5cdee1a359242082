package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;

/// Further commands of workers: completing a job with a [JobResult], and updating a job. Apart from
/// [JobCommand], whose wire format is fixed.
public sealed interface JobDecisionCommand extends Command {

  /// Changes both how often a job may be tried and how long its worker has it, or neither.
  ///
  /// @param retries 1 or more
  /// @param timeoutMs counts from now
  record UpdateJob(long jobKey, int retries, long timeoutMs) implements JobDecisionCommand {
    private static final CommandKind KIND = JobCommand.ofUpdate("UPDATE", UpdateJob::jobKey, "");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has a job that waits in a back-off be handed out now.
  record EndBackoff(long jobKey) implements JobDecisionCommand {
    private static final CommandKind KIND =
        JobCommand.ofUpdate("RECUR_AFTER_BACKOFF", EndBackoff::jobKey, "retried now")
            .needing(Feature.RETRY_POLICIES);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Makes all of the changes, or none. See [JobChanges#of].
  ///
  /// @param leaseToken has to be that of the job's lease; empty for no such check
  record ChangeJob(long jobKey, JobChanges changes, String leaseToken)
      implements JobDecisionCommand {
    private static final CommandKind KIND =
        JobCommand.ofUpdate("UPDATE", ChangeJob::jobKey, "").needing(Feature.JOB_LEASES);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
