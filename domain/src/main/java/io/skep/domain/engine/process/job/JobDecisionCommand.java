package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// Commands that update a job or end its backoff. They are separate from [JobCommand], whose wire
/// format is fixed.
public sealed interface JobDecisionCommand extends Command {

  /// Updates both the retries and the timeout of a job, or neither if one is invalid.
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

  /// Ends a job's backoff, so that it can be activated now.
  record EndBackoff(long jobKey) implements JobDecisionCommand {
    private static final CommandKind KIND =
        JobCommand.ofUpdate("RECUR_AFTER_BACKOFF", EndBackoff::jobKey, "retried now");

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
    private static final CommandKind KIND = JobCommand.ofUpdate("UPDATE", ChangeJob::jobKey, "");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
