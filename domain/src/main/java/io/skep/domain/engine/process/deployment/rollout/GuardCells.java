package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.CellChanged;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.WatchChanged;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import java.util.ArrayList;
import java.util.List;

/// Changes the cells of a rollout within their limits, and collects them for a verdict.
final class GuardCells {
  /// The most periods of a rollout that are counted. A further one replaces the oldest.
  static final int MAX_PERIODS = 16;

  /// The most cells of a rollout on a partition. Beyond it, an incident at a further element counts
  /// only for the instance as a whole.
  static final int MAX_CELLS = 2_048;

  private GuardCells() {}

  static boolean hasRoom(long rolloutId, Turn turn) {
    return turn.state().guards().cellCount(rolloutId) < MAX_CELLS;
  }

  static void save(long rolloutId, GuardCell cell, Turn turn) {
    turn.append(new CellChanged(rolloutId, cell));
    GuardWatch watch = turn.state().guards().watch(rolloutId);
    if (watch.isChanged()) return;
    long nowMs = turn.machineMs();
    turn.append(new WatchChanged(watch.changed(nowMs, nowMs + GuardReports.intervalMs(turn))));
  }

  /// The period in which an instance is counted that starts now. Begins it if it is new.
  static GuardPeriod currentPeriod(Rollout rollout, Turn turn) {
    adoptTotals(rollout.id(), turn);
    return period(rollout.id(), GuardPeriod.keyOf(rollout), turn);
  }

  /// Counts the incident of an instance from before the guard compared. Call this before the
  /// incident is added to the tally.
  static void addUncomparedIncident(long rolloutId, Turn turn) {
    adoptTotals(rolloutId, turn);
    GuardCell cell =
        turn.state().guards().cell(rolloutId, GuardPeriod.UNCOMPARED, GuardPoint.INSTANCE);
    if (cell != null) save(rolloutId, cell.plus(true, GuardCell.Side.INCIDENT), turn);
  }

  private static void adoptTotals(long rolloutId, Turn turn) {
    if (turn.state().guards().cellCount(rolloutId) > 0) return;
    for (GuardCell cell : own(rolloutId, turn).cells()) {
      period(rolloutId, cell.period(), turn);
      save(rolloutId, cell, turn);
    }
  }

  private static GuardPeriod period(long rolloutId, long key, Turn turn) {
    GuardTable table = turn.state().guards();
    for (GuardPeriod each : table.watch(rolloutId).periods()) if (each.key() == key) return each;
    var periods = new ArrayList<>(table.watch(rolloutId).periods());
    while (periods.size() >= MAX_PERIODS
        || (periods.size() > 1 && table.cellCount(rolloutId) > MAX_CELLS * 3 / 4)) {
      periods.removeFirst();
      turn.append(new WatchChanged(table.watch(rolloutId).counting(periods)));
    }
    periods.add(new GuardPeriod(key, turn.machineMs()));
    turn.append(new WatchChanged(table.watch(rolloutId).counting(periods)));
    return periods.getLast();
  }

  /// The counts of this partition.
  static GuardSample own(long rolloutId, Turn turn) {
    State state = turn.state();
    List<GuardCell> cells = state.guards().cells(rolloutId);
    return cells.isEmpty()
        ? GuardSample.ofTotals(
            state.partitionId(), RolloutCounts.of(state).tally(rolloutId).figures())
        : new GuardSample(state.partitionId(), turn.machineMs(), cells);
  }

  /// The counts of this partition, and those that others have reported to it.
  static List<GuardSample> all(long rolloutId, Turn turn) {
    var samples = new ArrayList<GuardSample>();
    samples.add(own(rolloutId, turn));
    for (ReportRolloutFigures report : RolloutCounts.of(turn.state()).reports()) {
      if (report.rolloutId() != rolloutId) continue;
      GuardSample sample = turn.state().guards().sample(rolloutId, report.partitionId());
      samples.add(
          sample != null ? sample : GuardSample.ofTotals(report.partitionId(), report.figures()));
    }
    return samples;
  }
}
