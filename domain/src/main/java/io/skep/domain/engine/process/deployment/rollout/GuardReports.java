package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.process.deployment.rollout.GuardCommand.ReportGuardSample;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.SampleReceived;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent.WatchChanged;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.ReportRolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts.Tally;
import java.util.List;

/// Sends a partition's counts to partition 1. While that does not answer, the partition sends
/// nothing more, and applies the guard to its own counts.
public final class GuardReports {
  /// The least time between two reviews, and how long partition 1 may take to acknowledge a report.
  private static final long INTERVAL_MS = 1_000;

  /// In a large cluster, reviews are so far apart that partition 1 gets one report in this time.
  private static final long MS_PER_REPORT = 20;

  /// Reviews end when no count has changed for a year.
  private static final long MAX_QUIET_MS = 365 * 24 * 3_600_000L;

  private static final int FIRST = Routing.DEPLOYMENT_PARTITION;

  private GuardReports() {}

  static long intervalMs(Turn turn) {
    long senders = (long) turn.partitionCount() * Rollouts.of(turn.state()).running().size();
    return Math.max(INTERVAL_MS, senders * MS_PER_REPORT);
  }

  /// Reports the counts, and schedules the next review. Waits get older without any event, so
  /// reviews continue while there are some, at growing intervals.
  ///
  /// @param isSkipped whether to schedule only the next review
  public static void review(long id, boolean isSkipped, Turn turn) {
    GuardTable table = turn.state().guards();
    GuardWatch watch = table.watch(id);
    Rollout rollout = Rollouts.of(turn.state()).running(id);
    long quietMs = turn.machineMs() - watch.changedAtMs();
    boolean isReporting = rollout != null && !turn.isRetired();
    boolean continues =
        watch.isChanged()
            || isOverdue(watch, turn)
            || RolloutCounts.of(turn.state()).isStoppedHere(id)
            || table.cells(id).stream().anyMatch(cell -> !cell.waiting().isEmpty());
    long nextAtMs =
        isReporting && continues && quietMs < MAX_QUIET_MS
            ? turn.machineMs() + Math.max(intervalMs(turn), quietMs / 4)
            : Long.MAX_VALUE;
    turn.append(new WatchChanged(watch.reviewed(nextAtMs)));
    if (rollout != null && isReporting && !isSkipped) report(rollout, true, turn);
  }

  /// Reports the counts at once.
  static void report(Rollout rollout, Turn turn) {
    if (!turn.isDryRun()) report(rollout, false, turn);
  }

  private static void report(Rollout rollout, boolean isReview, Turn turn) {
    long id = rollout.id();
    if (turn.state().partitionId() == FIRST) {
      // The check reads the partition's own counts from the state.
      var none = new GuardSample(FIRST, turn.machineMs(), List.of());
      turn.then(new ReportGuardSample(id, RolloutFigures.NONE, none, null));
      return;
    }
    GuardWatch watch = turn.state().guards().watch(id);
    boolean isOverdue = isOverdue(watch, turn);
    if (isOverdue && !stopsHere(rollout, turn)) return;
    Tally tally = RolloutCounts.of(turn.state()).tally(id);
    var report = new ReportGuardSample(id, tally.figures(), GuardCells.own(id, turn), tally.stop());
    long number = Mail.send(FIRST, report, turn);
    if ((isReview && !isOverdue) || !isUnacknowledged(watch, turn))
      turn.append(new WatchChanged(watch.sent(number, turn.machineMs())));
  }

  /// Stops a rollout on this partition, if its counts exceed the guard and it is not stopped yet.
  private static boolean stopsHere(Rollout rollout, Turn turn) {
    RolloutCounts counts = RolloutCounts.of(turn.state());
    if (counts.isStoppedHere(rollout.id())) return false;
    GuardFinding finding = GuardVerdict.of(rollout, turn);
    if (finding == null) return false;
    counts.with(counts.tally(rollout.id()).stoppedBy(finding)).save(turn);
    return true;
  }

  private static boolean isOverdue(GuardWatch watch, Turn turn) {
    return isUnacknowledged(watch, turn) && turn.machineMs() - watch.sentAtMs() >= INTERVAL_MS;
  }

  private static boolean isUnacknowledged(GuardWatch watch, Turn turn) {
    if (watch.sentNumber() == 0) return false;
    Mailbox mailbox = turn.state().mailboxes().get(FIRST);
    return watch.sentNumber() >= mailbox.firstUnacknowledged()
        && watch.sentNumber() <= mailbox.lastSent();
  }

  /// Stores the report of another partition on partition 1.
  public static void store(long rolloutId, RolloutFigures figures, GuardSample sample, Turn turn) {
    int from = sample.partitionId();
    if (from == turn.state().partitionId()) return;
    turn.append(new SampleReceived(rolloutId, sample));
    RolloutCounts.of(turn.state())
        .with(new ReportRolloutFigures(rolloutId, from, figures))
        .save(turn);
  }
}
