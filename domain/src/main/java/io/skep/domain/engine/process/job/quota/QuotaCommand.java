package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// How partitions agree on their shares of a limit.
public sealed interface QuotaCommand extends Command {
  /// See [io.skep.domain.engine.process.job.type.JobTypeSetting#queue].
  String queue();

  /// Tells partition 1 of shares that have changed, and renews all. A message between partitions.
  ///
  /// @param revision of the limit; a report on another one is dropped
  /// @param isFirst the sender has no other shares than these
  /// @param isLast it has none left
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

  /// Tells a partition what its shares are. A message between partitions.
  ///
  /// @param answers the number of a report, 0 if it answers none
  /// @param hasLapsed the receiver was silent for too long, and holds nothing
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

  /// Something of a limit is due. Never comes from outside.
  record ReviewQuota(String queue) implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Its review has met a fault in the engine. Never comes from outside.
  record PostponeReview(String queue) implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Tags the next job that was there before its limit. Never comes from outside.
  ///
  /// @param part 0 for jobs at workers, 1 for those that wait, 2 for leased ones that wait
  /// @param order of the job before: its deadline, or its priority
  /// @param afterKey of the job before: its key, or its position if it waits
  record SurveyJobs(String queue, long epoch, int part, long order, long afterKey)
      implements QuotaCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
