package io.skep.domain.engine.process.deployment.rollout;

import java.util.List;

/// The counts of one partition for one rollout.
///
/// @param atMs when they were taken, in epoch milliseconds. The waits are as old as they were then
public record GuardSample(int partitionId, long atMs, List<GuardCell> cells) {

  /// The sample of a partition that has only counted the candidate's totals.
  static GuardSample ofTotals(int partitionId, RolloutFigures figures) {
    var side = new GuardCell.Side(figures.instances(), figures.withIncidents(), false, 0, 0);
    GuardCell cell = GuardCell.empty(GuardPeriod.UNCOMPARED, GuardPoint.INSTANCE).plus(true, side);
    return new GuardSample(partitionId, 0, figures.instances() == 0 ? List.of() : List.of(cell));
  }
}
