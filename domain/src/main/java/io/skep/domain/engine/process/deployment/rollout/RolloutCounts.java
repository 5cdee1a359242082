package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a partition has counted for the rollouts.
///
/// @param reports on partition 1, the latest one of each other partition for each rollout
public record RolloutCounts(List<Tally> tallies, List<ReportRolloutFigures> reports) {
  private static final RecordForm<RolloutCounts> FORM = RecordForm.of(RolloutCounts.class);

  /// Stored like a cluster setting, but each partition has its own value.
  public static final ClusterSetting<RolloutCounts> SETTING =
      ClusterSetting.of(
          "rollout-counts", new RolloutCounts(List.of(), List.of()), FORM::write, FORM::read);

  /// The counts of one rollout on this partition.
  ///
  /// @param starts the instances of the default version and of the candidate together
  /// @param stop `null` unless the rollout [is stopped here][#isStoppedHere]
  public record Tally(
      long rolloutId, long starts, RolloutFigures figures, @Nullable GuardFinding stop) {
    Tally plus(int moreStarts, RolloutFigures more) {
      return new Tally(rolloutId, starts + moreStarts, figures.plus(more), stop);
    }

    Tally stoppedBy(@Nullable GuardFinding finding) {
      return new Tally(rolloutId, starts, figures, finding);
    }
  }

  /// The counts of a partition.
  public static RolloutCounts of(State state) {
    return state.settings().get(SETTING);
  }

  /// The figures of all partitions, as partition 1 knows them. Beyond 128 instances on another
  /// partition, they can be up to 2 % behind until its next review.
  public RolloutFigures total(long rolloutId) {
    RolloutFigures sum = tally(rolloutId).figures();
    for (ReportRolloutFigures report : reports)
      if (report.rolloutId() == rolloutId) sum = sum.plus(report.figures());
    return sum;
  }

  Tally tally(long rolloutId) {
    for (Tally tally : tallies) if (tally.rolloutId == rolloutId) return tally;
    return new Tally(rolloutId, 0, RolloutFigures.NONE, null);
  }

  RolloutCounts with(Tally changed) {
    var all = new ArrayList<>(tallies);
    all.removeIf(each -> each.rolloutId == changed.rolloutId);
    all.add(changed);
    return new RolloutCounts(List.copyOf(all), reports);
  }

  /// A copy with a report in place of its partition's earlier one.
  public RolloutCounts with(ReportRolloutFigures report) {
    var all = new ArrayList<>(reports);
    all.removeIf(
        each ->
            each.rolloutId() == report.rolloutId() && each.partitionId() == report.partitionId());
    all.add(report);
    return new RolloutCounts(tallies, List.copyOf(all));
  }

  /// Whether this partition has stopped a rollout by its own counts, because partition 1 did not
  /// answer. The candidate then gets no instances here, although the rollout still runs.
  public boolean isStoppedHere(long rolloutId) {
    for (Tally tally : tallies) if (tally.rolloutId == rolloutId) return tally.stop != null;
    return false;
  }

  /// Like [#isStoppedHere(long)], also for the other rollouts of its release.
  boolean isStoppedHere(Rollout rollout, Rollouts all) {
    if (rollout.deploymentKey() == 0) return isStoppedHere(rollout.id());
    for (Tally tally : tallies) {
      Rollout other = tally.stop == null ? null : all.running(tally.rolloutId);
      if (other != null && other.deploymentKey() == rollout.deploymentKey()) return true;
    }
    return false;
  }

  /// Deletes the counts of the rollouts that no longer run, and lifts a partition's own stop if its
  /// guard was changed or removed.
  public static void dropEnded(Turn turn) {
    Rollouts rollouts = Rollouts.of(turn.state());
    RolloutCounts before = of(turn.state());
    var tallies = new ArrayList<Tally>();
    for (Tally each : before.tallies) {
      Rollout rollout = rollouts.running(each.rolloutId);
      if (rollout == null) continue;
      boolean isLifted = each.stop != null && !each.stop.guard().equals(rollout.guard());
      tallies.add(isLifted ? each.stoppedBy(null) : each);
    }
    var left =
        new RolloutCounts(
            List.copyOf(tallies),
            before.reports.stream()
                .filter(each -> rollouts.running(each.rolloutId()) != null)
                .toList());
    if (!left.equals(before)) left.save(turn);
    for (long id : turn.state().guards().rolloutIds())
      if (rollouts.running(id) == null) turn.append(new GuardEvent.WatchEnded(id));
  }

  /// Makes these the counts of the partition.
  public void save(Turn turn) {
    turn.append(new SettingChanged<>(-1, SETTING, this));
  }
}
