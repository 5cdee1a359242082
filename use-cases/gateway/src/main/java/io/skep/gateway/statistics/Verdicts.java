package io.skep.gateway.statistics;

import static java.util.stream.Collectors.joining;

import io.skep.gateway.statistics.Share.Pair;
import io.skep.port.in.query.TimeStatistics.Percentiles;
import io.skep.port.in.rollout.VersionComparisons.Kind;
import io.skep.port.in.rollout.VersionComparisons.Measure;
import io.skep.port.in.rollout.VersionComparisons.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Judges the differences between two samples. The samples give the figures, and the cohorts the
/// verdicts, so a difference counts only among instances that started at about the same time.
record Verdicts(VersionSample baseline, VersionSample candidate, Cohorts cohorts) {
  /// The instances that each version needs for any verdict.
  static final int MIN_FOR_DIFFERENCE = 10;

  /// With fewer instances, the lack of a difference shows little: 0 of 100 may still be 4 %.
  private static final int MIN_FOR_NO_DIFFERENCE = 100;

  /// With a larger share of running instances, these may be the reason for no difference.
  private static final double MAX_RUNNING_SHARE = 0.1;

  /// The probability of a false verdict for one kind of measure in one direction. With four kinds,
  /// equal versions get any verdict with at most 1.6 %. The tests of a kind divide it equally.
  private static final double MAX_CHANCE = 0.002;

  private static final String HIGHER = "has a higher share";
  private static final String LOWER = "has a lower share";

  private record Finding(Verdict verdict, String text) {}

  /// Incidents, cancellations, each end event, and the duration.
  List<Measure> measures() {
    var measures = new ArrayList<Measure>();
    measures.add(
        measure(
            Kind.INCIDENTS,
            null,
            "Instances with incidents",
            baseline.side().figures().incidents(),
            candidate.side().figures().incidents(),
            incidents()));
    measures.add(
        measure(
            Kind.CANCELED,
            null,
            "Canceled instances",
            baseline.side().figures().canceled(),
            candidate.side().figures().canceled(),
            cancellations()));
    Map<String, Long> before = baseline.side().endEvents();
    Map<String, Long> after = candidate.side().endEvents();
    var endEvents = new TreeSet<>(before.keySet());
    endEvents.addAll(after.keySet());
    for (String id : endEvents)
      measures.add(
          measure(
              Kind.END_EVENT,
              id,
              "Reached end event " + id,
              before.getOrDefault(id, 0L),
              after.getOrDefault(id, 0L),
              endEvent(cohorts.endEvents().get(id), endEvents.size())));
    measures.add(
        measure(
            Kind.DURATION,
            null,
            "Median duration",
            medianMs(baseline),
            medianMs(candidate),
            duration()));
    return measures;
  }

  private static Measure measure(
      Kind kind,
      @Nullable String elementId,
      String label,
      @Nullable Long before,
      @Nullable Long after,
      Finding finding) {
    return new Measure(kind, elementId, label, before, after, finding.verdict(), finding.text());
  }

  /// More incidents so far count at once: instances with incidents keep running, so waiting for
  /// their end would hide the fault.
  private Finding incidents() {
    int tests = cohorts.incidentsAt().size() + 1;
    for (Map.Entry<String, Pair> element : cohorts.incidentsAt().entrySet()) {
      Pair shares = element.getValue();
      if (isHigher(shares, tests))
        return found(
            Verdict.WORSE,
            "%s at %s: %s that got that far, against %s"
                .formatted(
                    HIGHER, element.getKey(), text(shares.candidate()), text(shares.baseline())));
    }
    if (isHigher(cohorts.otherIncidents(), tests)) return found(Verdict.WORSE, HIGHER);
    return isLower(cohorts.incidents(), 1) ? found(Verdict.BETTER, LOWER) : nothing();
  }

  private static String text(Share share) {
    long hits = share.hits().total();
    return "%d of %d".formatted(hits, Math.max(hits, share.instances().total()));
  }

  private Finding cancellations() {
    if (isHigher(cohorts.canceled(), 1)) return found(Verdict.WORSE, HIGHER);
    return isLower(cohorts.canceled(), 1) ? found(Verdict.BETTER, LOWER) : nothing();
  }

  /// @param shares `null` if other end events differ more
  private Finding endEvent(@Nullable Pair shares, int endEvents) {
    if (shares == null) return nothing();
    if (isHigher(shares, endEvents)) return found(Verdict.DIFFERENT, HIGHER);
    return isLower(shares, endEvents) ? found(Verdict.DIFFERENT, LOWER) : nothing();
  }

  private Finding duration() {
    List<Pair> slower = cohorts.slower();
    if (slower.stream().anyMatch(shares -> isHigher(shares, slower.size())))
      return found(Verdict.WORSE, slowness());
    Pair faster = cohorts.faster();
    return faster != null && isLower(faster, 1) ? found(Verdict.BETTER, "is faster") : nothing();
  }

  /// The medians that are shown cover only completed instances, so they may not explain the
  /// verdict.
  private String slowness() {
    Long before = medianMs(baseline);
    Long after = medianMs(candidate);
    if (after == null) return "has completed no instance";
    return before != null && after > before * CohortSampler.DURATION_TOLERANCE
        ? "is slower"
        : "has more slow or stalled instances";
  }

  private static @Nullable Long medianMs(VersionSample sample) {
    Percentiles duration = sample.side().figures().duration();
    return duration == null ? null : Long.valueOf(duration.medianMs());
  }

  /// Whether the candidate's share is clearly higher, as one of several tests of a measure.
  private boolean isHigher(Pair shares, int tests) {
    return cohorts.strata().chanceOfExcess(shares.candidate(), shares.baseline()) * tests
        < MAX_CHANCE;
  }

  private boolean isLower(Pair shares, int tests) {
    return isHigher(
        new Pair(/* baseline= */ shares.candidate(), /* candidate= */ shares.baseline()), tests);
  }

  private Finding found(Verdict verdict, String predicate) {
    return new Finding(verdict, "Version %d %s.".formatted(candidate.side().version(), predicate));
  }

  /// What the lack of a clear difference means.
  private Finding nothing() {
    if (Math.min(comparableOfBaseline(), comparableOfCandidate()) < MIN_FOR_NO_DIFFERENCE)
      return new Finding(Verdict.TOO_FEW, "Too few instances to tell.");
    return isUnfinished(baseline) || isUnfinished(candidate)
        ? new Finding(Verdict.UNFINISHED, "Too many running instances to tell.")
        : new Finding(Verdict.NO_DIFFERENCE, "No clear difference.");
  }

  private long comparableOfBaseline() {
    Pair all = cohorts.canceled();
    return cohorts.strata().comparable(all.baseline(), all.candidate());
  }

  private long comparableOfCandidate() {
    Pair all = cohorts.canceled();
    return cohorts.strata().comparable(all.candidate(), all.baseline());
  }

  private static boolean isUnfinished(VersionSample sample) {
    return sample.running() > sample.instances() * MAX_RUNNING_SHARE;
  }

  /// Whether the totals of incidents suggest a difference that the verdict does not confirm.
  boolean hasMisleadingTotals() {
    Verdict verdict = incidents().verdict();
    if (verdict == Verdict.WORSE || verdict == Verdict.BETTER) return false;
    return Math.min(baseline.instances(), candidate.instances()) >= MIN_FOR_DIFFERENCE
        && (hasMoreIncidents(candidate, baseline) || hasMoreIncidents(baseline, candidate));
  }

  private static boolean hasMoreIncidents(VersionSample one, VersionSample other) {
    var test = new MantelHaenszel();
    test.add(
        one.side().figures().incidents(),
        one.instances(),
        other.side().figures().incidents(),
        other.instances());
    return test.chance() < MAX_CHANCE;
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
      case TOO_FEW -> tooFew(before, after);
      case UNFINISHED ->
          "Too many running instances to tell. So far, version %d is not clearly worse than version %d."
              .formatted(after, before);
      case NO_DIFFERENCE ->
          "There is no clear difference between versions %d and %d.".formatted(before, after);
    };
  }

  private String tooFew(int before, int after) {
    boolean hasEnough =
        Math.min(baseline.instances(), candidate.instances()) >= MIN_FOR_NO_DIFFERENCE;
    return "Too few instances%s to tell: version %d has %d, and version %d has %d. Each needs %d to show a difference, and %d to show that there is none."
        .formatted(
            hasEnough ? " started at the same time" : "",
            after,
            hasEnough ? comparableOfCandidate() : candidate.instances(),
            before,
            hasEnough ? comparableOfBaseline() : baseline.instances(),
            MIN_FOR_DIFFERENCE,
            MIN_FOR_NO_DIFFERENCE);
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
