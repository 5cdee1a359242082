package io.skep.gateway.statistics;

import static java.util.stream.Collectors.joining;

import io.skep.port.in.query.TimeStatistics.Percentiles;
import io.skep.port.in.rollout.VersionComparisons.Kind;
import io.skep.port.in.rollout.VersionComparisons.Measure;
import io.skep.port.in.rollout.VersionComparisons.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Judges the differences between two samples. Two values differ if their 95 % confidence intervals
/// do not overlap. Each interval covers every way in which the running instances can end, because
/// the instances that have ended so far are the fast ones.
record Verdicts(VersionSample baseline, VersionSample candidate) {
  /// The instances that each version needs for any verdict.
  private static final int MIN_FOR_DIFFERENCE = 10;

  /// With fewer instances, overlapping intervals show little: 0 of 100 may still be 4 %.
  private static final int MIN_FOR_NO_DIFFERENCE = 100;

  /// With a larger share of running instances, these may be the reason for an overlap.
  private static final double MAX_RUNNING_SHARE = 0.1;

  /// Large samples would otherwise show irrelevant differences of the duration.
  private static final double MIN_DURATION_RATIO = 1.1;

  /// The normal quantile for a two-sided confidence of 95 %.
  private static final double Z = 1.96;

  /// The confidence interval of one measure of a sample.
  private record Estimate(double low, double high, long instances, long running) {}

  /// Incidents, cancellations, each end event, and the duration.
  List<Measure> measures() {
    var measures = new ArrayList<Measure>();
    measures.add(incidents());
    measures.add(
        outcome(Kind.CANCELED, null, "Canceled instances", of -> of.side().figures().canceled()));
    var endEvents = new TreeSet<>(baseline.side().endEvents().keySet());
    endEvents.addAll(candidate.side().endEvents().keySet());
    for (String id : endEvents)
      measures.add(
          outcome(
              Kind.END_EVENT,
              id,
              "Reached end event " + id,
              of -> of.side().endEvents().getOrDefault(id, 0L)));
    measures.add(duration());
    return measures;
  }

  /// More incidents so far count at once: instances with incidents keep running, so waiting for
  /// their end would hide the fault.
  private Measure incidents() {
    long before = baseline.side().figures().incidents();
    long after = candidate.side().figures().incidents();
    Verdict verdict =
        judge(share(before, baseline.instances(), 0), share(after, candidate.instances(), 0));
    if (verdict != Verdict.WORSE) verdict = judge(share(before, baseline), share(after, candidate));
    String text = textOf(verdict, "has a higher share", "has a lower share");
    return new Measure(
        Kind.INCIDENTS, null, "Instances with incidents", before, after, verdict, text);
  }

  private Measure outcome(
      Kind kind, @Nullable String elementId, String label, ToLongFunction<VersionSample> count) {
    long before = count.applyAsLong(baseline);
    long after = count.applyAsLong(candidate);
    Verdict verdict = judge(share(before, baseline), share(after, candidate));
    String text = textOf(verdict, "has a higher share", "has a lower share");
    if (kind == Kind.END_EVENT && (verdict == Verdict.WORSE || verdict == Verdict.BETTER))
      verdict = Verdict.DIFFERENT;
    return new Measure(kind, elementId, label, before, after, verdict, text);
  }

  private Measure duration() {
    Verdict verdict = judge(median(baseline), median(candidate));
    return new Measure(
        Kind.DURATION,
        null,
        "Median duration",
        medianMs(baseline),
        medianMs(candidate),
        verdict,
        textOf(verdict, "is slower", "is faster"));
  }

  private static @Nullable Long medianMs(VersionSample sample) {
    Percentiles duration = sample.side().figures().duration();
    return duration == null ? null : Long.valueOf(duration.medianMs());
  }

  /// A higher value is worse.
  private static Verdict judge(Estimate before, Estimate after) {
    long fewest = Math.min(before.instances, after.instances);
    if (fewest < MIN_FOR_DIFFERENCE) return Verdict.TOO_FEW;
    if (after.low > before.high) return Verdict.WORSE;
    if (after.high < before.low) return Verdict.BETTER;
    if (fewest < MIN_FOR_NO_DIFFERENCE) return Verdict.TOO_FEW;
    return isUnfinished(before) || isUnfinished(after) ? Verdict.UNFINISHED : Verdict.NO_DIFFERENCE;
  }

  private static boolean isUnfinished(Estimate estimate) {
    return estimate.running > estimate.instances * MAX_RUNNING_SHARE;
  }

  private static Estimate share(long count, VersionSample sample) {
    return share(count, sample.instances(), sample.running());
  }

  private static Estimate share(long count, long instances, long running) {
    if (instances == 0) return new Estimate(0, 1, 0, 0);
    long most = Math.min(instances, count + running);
    return new Estimate(
        wilson(count, instances, -Z), wilson(most, instances, Z), instances, running);
  }

  /// A bound of the Wilson score interval: the lower one for a negative `z`.
  private static double wilson(long count, long instances, double z) {
    double spread = Math.sqrt((double) count * (instances - count) / instances + z * z / 4);
    return (count + z * z / 2 + z * spread) / (instances + z * z);
  }

  /// The interval between two ranks around the median, which assumes no distribution. A running
  /// instance counts as the fastest for the lower bound, and as the slowest for the upper one.
  private static Estimate median(VersionSample sample) {
    long running = sample.running();
    long completed = sample.side().figures().completed();
    long instances = completed + running;
    if (medianMs(sample) == null)
      return new Estimate(0, Double.POSITIVE_INFINITY, instances, running);
    double reach = Z * Math.sqrt((double) instances) / 2;
    long lowRank = (long) Math.floor(instances / 2.0 - reach) - running;
    long highRank = (long) Math.ceil(instances / 2.0 + reach) + 1;
    double low = lowRank < 1 ? 0 : (double) sample.sums().atRank(lowRank);
    double high =
        highRank > completed
            ? Double.POSITIVE_INFINITY
            : sample.sums().atRank(highRank) * MIN_DURATION_RATIO;
    return new Estimate(low, high, instances, running);
  }

  private String textOf(Verdict verdict, String higher, String lower) {
    int version = candidate.side().version();
    return switch (verdict) {
      case WORSE, DIFFERENT -> "Version %d %s.".formatted(version, higher);
      case BETTER -> "Version %d %s.".formatted(version, lower);
      case TOO_FEW -> "Too few instances to tell.";
      case UNFINISHED -> "Too many running instances to tell.";
      case NO_DIFFERENCE -> "No clear difference.";
    };
  }

  /// The verdict that takes precedence among the measures.
  static Verdict overall(List<Measure> measures) {
    return measures.stream().map(Measure::verdict).min(Comparator.naturalOrder()).orElseThrow();
  }

  /// The overall verdict as a sentence.
  String summary(List<Measure> measures) {
    Verdict verdict = overall(measures);
    int after = candidate.side().version();
    int before = baseline.side().version();
    String subjects =
        measures.stream()
            .filter(measure -> measure.verdict() == verdict)
            .map(measure -> subjectOf(measure.kind()))
            .distinct()
            .collect(joining(", "));
    return switch (verdict) {
      case WORSE -> "Version %d is worse than version %d: %s.".formatted(after, before, subjects);
      case BETTER -> "Version %d is better than version %d: %s.".formatted(after, before, subjects);
      case DIFFERENT -> "Version %d has other outcomes than version %d.".formatted(after, before);
      case TOO_FEW ->
          "Too few instances to tell: version %d has %d, and version %d has %d. Each needs %d to show a difference, and %d to show that there is none."
              .formatted(
                  after,
                  candidate.instances(),
                  before,
                  baseline.instances(),
                  MIN_FOR_DIFFERENCE,
                  MIN_FOR_NO_DIFFERENCE);
      case UNFINISHED ->
          "Too many running instances to tell. So far, version %d is not clearly worse than version %d."
              .formatted(after, before);
      case NO_DIFFERENCE ->
          "There is no clear difference between versions %d and %d.".formatted(before, after);
    };
  }

  private static String subjectOf(Kind kind) {
    return switch (kind) {
      case INCIDENTS -> "incidents";
      case CANCELED -> "cancellations";
      case END_EVENT -> "end events";
      case DURATION -> "duration";
    };
  }
}
