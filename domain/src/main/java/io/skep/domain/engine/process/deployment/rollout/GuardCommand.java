package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import org.jspecify.annotations.Nullable;

/// The commands with which partitions report their counts for the guard of a rollout.
public sealed interface GuardCommand extends Command {
  long rolloutId();

  /// To partition 1, which then checks the guard.
  ///
  /// @param figures the totals of the candidate on the sending partition
  /// @param stop `null` unless that partition has stopped the rollout by itself
  record ReportGuardSample(
      long rolloutId, RolloutFigures figures, GuardSample sample, @Nullable GuardFinding stop)
      implements GuardCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Reports the counts when their [review][GuardWatch#dueAtMs] is due. Only the engine issues this
  /// command.
  ///
  /// @param isSkipped whether to schedule only the next review, after a fault in the engine
  record ReviewGuard(long rolloutId, boolean isSkipped) implements GuardCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
