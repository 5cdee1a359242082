package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding.Rate;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding.Reason;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides whether a candidate exceeds its guard. `docs/operate/rollout-guard.md` has the rules.
/// Existing logs depend on them.
///
/// At each point and in each period, the default version's rate says how many of the candidate's
/// instances would have been affected anyway. Only the excess counts against the limit.
public final class GuardVerdict {
  /// Above this share, the default version can have too few instances for a statistical test.
  private static final int HIGH_SHARE = 9_500;

  /// A guard with a smaller minimum asks for a stop before a statistical test could confirm it.
  private static final int MIN_TESTED = 10;

  /// The default version hardly gets somewhere if it has less than one in so many of the expected
  /// instances there.
  private static final int HARDLY = 10;

  /// How many instances must be expected for that conclusion.
  private static final int MIN_EXPECTED = 5;

  private final RolloutGuard guard;
  private final Map<GuardPoint, GuardFigures> points;
  private final Map<Long, Rate> allCandidates;
  private final Map<Long, Rate> allDefaults;

  /// The candidate's figures at a point, and what they are compared with.
  private record Excess(GuardFigures at, Rate candidate, Baseline baseline) {}

  /// The default version's figures by period.
  private record Baseline(String elementId, Map<Long, Rate> rates) {}

  private GuardVerdict(
      RolloutGuard guard, Map<GuardPoint, GuardFigures> points, GuardFigures instances) {
    this.guard = guard;
    this.points = points;
    allCandidates = instances.rates(true, 0);
    allDefaults = instances.rates(false, 0);
  }

  /// Judges the counts that this partition has.
  ///
  /// @return `null` if the rollout has no guard, or does not exceed it
  public static @Nullable GuardFinding of(Rollout rollout, Turn turn) {
    RolloutGuard guard = rollout.guard();
    if (guard == null) return null;
    Map<GuardPoint, GuardFigures> points = GuardFigures.of(GuardCells.all(rollout.id(), turn));
    GuardFigures instances = points.get(GuardPoint.INSTANCE);
    if (instances == null) return null;
    var verdict = new GuardVerdict(guard, points, instances);
    Excess worst = null;
    for (GuardFigures each : points.values()) {
      Excess excess = each.point().equals(GuardPoint.INSTANCE) ? null : verdict.excessAt(each);
      if (excess != null
          && (worst == null || excess.candidate.affected() > worst.candidate.affected()))
        worst = excess;
    }
    if (worst == null) worst = verdict.excessAt(instances);
    return worst == null ? null : verdict.finding(worst, rollout, turn);
  }

  private @Nullable Excess excessAt(GuardFigures at) {
    long limitMs = at.candidateLimitMs();
    if (at.point().kind().isWait() && limitMs == GuardFigures.NEVER) return null;
    Map<Long, Rate> candidates = at.rates(true, limitMs);
    Rate total = sum(candidates);
    double allowed = (double) total.instances() * guard.maxShare() / Rollout.ALL;
    if (total.instances() < guard.minInstances() || total.affected() <= allowed) return null;
    Baseline baseline = baselineFor(at, candidates);
    double usualShare = sum(baseline.rates).share();
    var significance = new Significance();
    double tested = 0;
    double untested = 0;
    for (var period : candidates.entrySet()) {
      Rate candidate = period.getValue();
      Rate other = baseline.rates.getOrDefault(period.getKey(), Rate.NONE);
      if (guard.minInstances() < MIN_TESTED || hasTooFewDefaults(period.getKey())) {
        untested += excess(candidate, Math.max(other.share(), usualShare));
      } else if (other.instances() > 0) {
        tested += excess(candidate, other.share());
        significance.add(candidate, other);
      }
    }
    double excess = untested + (significance.isClear() ? tested : 0);
    return excess > allowed ? new Excess(at, total, baseline) : null;
  }

  private static double excess(Rate candidate, double expectedShare) {
    return candidate.affected() - candidate.instances() * expectedShare;
  }

  /// Whether a statistical test would take too long: the share is very high, or clients start the
  /// candidate by its version. Neither may be due to chance.
  private boolean hasTooFewDefaults(long period) {
    long defaults = instances(allDefaults, period);
    long all = defaults + instances(allCandidates, period);
    if (defaults * Rollout.ALL > all * (Rollout.ALL - HIGH_SHARE)) return false;
    int share = GuardPeriod.shareOf(period);
    double expected = (double) all * (Rollout.ALL - share) / Rollout.ALL;
    return share > HIGH_SHARE || (expected >= 2 * MIN_EXPECTED && defaults * HARDLY < expected);
  }

  /// The default version at the same point. If it hardly gets there, the element is new or renamed,
  /// and may fail in the same outage as any other. So it is compared with the default version's
  /// worst point that has a similar number of instances.
  private Baseline baselineFor(GuardFigures at, Map<Long, Rate> candidates) {
    var same = new Baseline(at.point().elementId(), at.rates(false, at.candidateLimitMs()));
    double expected = 0;
    for (long period : candidates.keySet())
      expected +=
          (double) instances(candidates, period)
              * instances(allDefaults, period)
              / Math.max(1, instances(allCandidates, period));
    if (sum(same.rates).instances() * HARDLY >= expected
        || (expected < MIN_EXPECTED && !at.lacksWorker())) return same;
    boolean isWait = at.point().kind().isWait();
    var worst = new Baseline("", isWait ? unaffected(allDefaults) : allDefaults);
    for (GuardFigures other : points.values()) {
      GuardPoint.Kind kind = other.point().kind();
      if (isWait ? kind != at.point().kind() : kind.isWait()) continue;
      Map<Long, Rate> rates = other.rates(false, other.baselineLimitMs());
      Rate total = sum(rates);
      if (total.instances() * 2 >= expected && total.share() > sum(worst.rates).share())
        worst = new Baseline(other.point().elementId(), rates);
    }
    return worst;
  }

  private static Map<Long, Rate> unaffected(Map<Long, Rate> rates) {
    var result = new TreeMap<>(rates);
    result.replaceAll((_, rate) -> new Rate(rate.instances(), 0));
    return result;
  }

  private static long instances(Map<Long, Rate> rates, long period) {
    return rates.getOrDefault(period, Rate.NONE).instances();
  }

  private static Rate sum(Map<Long, Rate> rates) {
    return rates.values().stream().reduce(Rate.NONE, Rate::plus);
  }

  /// Empty if no incident was counted at an element.
  private String mostFailedElement() {
    String elementId = "";
    long most = 0;
    for (GuardFigures each : points.values()) {
      if (each.point().elementId().isEmpty() || each.candidateIncidents() <= most) continue;
      most = each.candidateIncidents();
      elementId = each.point().elementId();
    }
    return elementId;
  }

  private GuardFinding finding(Excess excess, Rollout rollout, Turn turn) {
    boolean isWait = excess.at.point().kind().isWait();
    boolean isWhole = excess.at.point().equals(GuardPoint.INSTANCE);
    Reason stall = excess.at.lacksWorker() ? Reason.NO_WORKER : Reason.STALLED;
    ProcessDefinition candidate =
        rollout.version() == 0 ? null : turn.state().processes().get(rollout.candidateKey());
    int partitionId = turn.state().partitionId();
    return new GuardFinding(
        isWait ? stall : Reason.INCIDENTS,
        candidate == null ? "" : candidate.bpmnProcessId(),
        rollout.version(),
        isWhole ? mostFailedElement() : excess.at.point().elementId(),
        isWhole,
        excess.candidate,
        sum(excess.baseline.rates),
        excess.baseline.elementId,
        isWait ? excess.at.candidateLimitMs() : 0,
        guard,
        partitionId == Routing.DEPLOYMENT_PARTITION ? 0 : partitionId);
  }
}
