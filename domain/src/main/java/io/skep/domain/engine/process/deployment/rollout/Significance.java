package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.process.deployment.rollout.GuardFinding.Rate;

/// Tests whether the candidate is affected more often than the default version, beyond chance.
///
/// Each period gives the signed root of its likelihood-ratio statistic. The roots are added with
/// the weights of the Cochran-Mantel-Haenszel test, so the periods' different shares do not matter.
final class Significance {
  /// In standard deviations. It is high because the guard tests each element at each report.
  private static final double THRESHOLD = 3.8;

  private double weightedSum;
  private double variance;

  /// Adds the figures of one period.
  void add(Rate candidate, Rate baseline) {
    Rate both = candidate.plus(baseline);
    double share = both.share();
    if (share == 0 || share == 1) return;
    double ratio = logLikelihood(candidate) + logLikelihood(baseline) - logLikelihood(both);
    double root = Math.signum(candidate.share() - share) * Math.sqrt(2 * Math.max(0, ratio));
    double weight =
        share * (1 - share) * candidate.instances() * baseline.instances() / both.instances();
    weightedSum += Math.sqrt(weight) * root;
    variance += weight;
  }

  boolean isClear() {
    return variance > 0 && weightedSum >= THRESHOLD * Math.sqrt(variance);
  }

  private static double logLikelihood(Rate rate) {
    return term(rate.affected(), rate.instances())
        + term(rate.instances() - rate.affected(), rate.instances());
  }

  private static double term(long count, long of) {
    return count == 0 ? 0 : count * StrictMath.log((double) count / of);
  }
}
