package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.process.deployment.rollout.GuardCell.Side;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding.Rate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The counts of several partitions at one point.
final class GuardFigures {
  /// No instance is stalled before it has waited this long.
  static final long MIN_STALL_MS = 60_000;

  /// An instance is stalled after this multiple of the default version's average wait.
  private static final int STALL_FACTOR = 10;

  /// How many waits of the default version must have ended before their average is used.
  private static final int MIN_WAITS = 5;

  /// The limit of a wait that cannot be judged.
  static final long NEVER = Long.MAX_VALUE;

  private final GuardPoint point;
  private final List<Dated> cells = new ArrayList<>();
  private Side candidate = Side.NONE;
  private Side baseline = Side.NONE;
  private boolean isNewJob;

  private record Dated(GuardCell cell, long atMs) {}

  private GuardFigures(GuardPoint point) {
    this.point = point;
  }

  /// Adds up samples by point.
  static Map<GuardPoint, GuardFigures> of(List<GuardSample> samples) {
    var byPoint = new LinkedHashMap<GuardPoint, GuardFigures>();
    for (GuardSample sample : samples)
      for (GuardCell cell : sample.cells())
        byPoint.computeIfAbsent(cell.point(), GuardFigures::new).add(cell, sample.atMs());
    return byPoint;
  }

  private void add(GuardCell cell, long atMs) {
    cells.add(new Dated(cell, atMs));
    candidate = candidate.plus(cell.candidate());
    baseline = baseline.plus(cell.baseline());
    isNewJob |= cell.isNewJob();
  }

  GuardPoint point() {
    return point;
  }

  long candidateIncidents() {
    return candidate.withIncidents();
  }

  /// Whether the candidate has a new job type here, and no worker has activated such a job.
  boolean lacksWorker() {
    return isNewJob && !candidate.isServed();
  }

  /// After how many milliseconds a wait of the candidate is stalled; or [#NEVER].
  long candidateLimitMs() {
    return lacksWorker() ? MIN_STALL_MS : usualLimitMs();
  }

  /// The same for the default version.
  long baselineLimitMs() {
    return baseline.isServed() ? usualLimitMs() : MIN_STALL_MS;
  }

  private long usualLimitMs() {
    if (baseline.waits() < MIN_WAITS) return NEVER;
    return Math.max(MIN_STALL_MS, baseline.waitedMs() / baseline.waits() * STALL_FACTOR);
  }

  /// The figures of one version by period: its stalled instances at a wait, else its incidents. The
  /// default version is stalled after half the limit, so that a narrow difference does not count.
  ///
  /// @param limitMs for a wait
  Map<Long, Rate> rates(boolean isCandidate, long limitMs) {
    var rates = new TreeMap<Long, Rate>();
    for (Dated each : cells) {
      Side side = each.cell.side(isCandidate);
      long affected =
          point.kind().isWait()
              ? each.cell.waitingSince(isCandidate, each.atMs - limitMs / (isCandidate ? 1 : 2))
              : side.withIncidents();
      rates.merge(each.cell.period(), new Rate(side.instances(), affected), Rate::plus);
    }
    return rates;
  }
}
