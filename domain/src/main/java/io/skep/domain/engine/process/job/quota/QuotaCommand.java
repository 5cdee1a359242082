package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// The commands with which partitions report, grant and review their shares of a job limit.
public sealed interface QuotaCommand extends Command {
  /// See [io.skep.domain.engine.process.job.type.JobTypeSetting#queue].
  String queue();

  /// To partition 1: reports the shares that have changed, and renews the lease of all shares.
  ///
  /// @param revision the limit's revision; a report for another revision is dropped
  /// @param isFirst whether these are all shares of the sender
  /// @param isLast whether the sender has no shares left
  /// @param holdMs see [ShareLease#holdMs]
  record ReportShares(
      String queue,
      long revision,
      int partitionId,
      long number,
      boolean isFirst,
      boolean isLast,
      long holdMs,
      List<Report> shares)
      implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// One share in a report. See [Share].
  record Report(long pool, int size, int want, int priority) {}

  /// From partition 1: sets the shares of the receiving partition.
  ///
  /// @param answers the number of the report that this answers, 0 for none
  /// @param hasLapsed whether the receiver was silent for too long, and has lost all shares
  record GrantShares(String queue, long answers, boolean hasLapsed, List<Grant> shares)
      implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// One share in a grant. See [Share].
  record Grant(long pool, long report, int size, int keep, boolean isContended) {}

  /// Reviews the shares and leases of a limit that are due. Only the engine issues this command.
  record ReviewQuota(String queue) implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Postpones a review that failed with a fault in the engine. Only the engine issues this
  /// command.
  record PostponeReview(String queue) implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Tags the next job that is older than its limit. Only the engine issues this command.
  ///
  /// @param part 0 for activated jobs, 1 for waiting jobs, 2 for waiting leased jobs
  /// @param order the previous job's deadline, or its priority if it is waiting
  /// @param afterKey the previous job's key, or its position if it is waiting
  record SurveyJobs(String queue, long epoch, int part, long order, long afterKey)
      implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
