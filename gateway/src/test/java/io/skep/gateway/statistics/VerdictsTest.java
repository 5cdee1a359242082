package io.skep.gateway.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.port.in.rollout.VersionComparisons.Kind;
import io.skep.port.in.rollout.VersionComparisons.Measure;
import io.skep.port.in.rollout.VersionComparisons.Verdict;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictsTest {
  private static VersionSample sample(int version, FigureSums sums, Map<String, Long> endEvents) {
    return VersionSample.of(
        new ListedVersion(version, version, "", 0), sums, 0, Map.of(), endEvents);
  }

  private static FigureSums sums(long completed, long durationMs, long running, long incidents) {
    var sums = new FigureSums();
    if (completed > 0) sums.addEnded(true, durationMs, completed);
    sums.addActive(running);
    sums.addIncidents(incidents);
    return sums;
  }

  private static Verdicts of(FigureSums baseline, FigureSums candidate) {
    return new Verdicts(sample(1, baseline, Map.of()), sample(2, candidate, Map.of()));
  }

  private static Verdict verdict(Kind kind, Verdicts verdicts) {
    return verdicts.measures().stream()
        .filter(measure -> measure.kind() == kind)
        .findFirst()
        .orElseThrow()
        .verdict();
  }

  /// The Wilson interval of 0 in 100 ends at 3.7 %. That of 7 in 100 begins at 3.4 %, and that of 8
  /// in 100 at 4.1 %.
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # baseline: completed, running, incidents; the same for the candidate
          0,    0,   0,  0,   0,   0,  TOO_FEW
          1000, 0,   0,  0,   9,   9,  TOO_FEW
          1000, 0,   0,  0,   10,  10, WORSE
          1000, 0,   0,  99,  0,   0,  TOO_FEW
          100,  0,   0,  100, 0,   7,  NO_DIFFERENCE
          100,  0,   0,  100, 0,   8,  WORSE
          0,    100, 0,  0,   100, 8,  WORSE
          100,  0,   8,  100, 0,   0,  BETTER
          100,  0,   8,  50,  50,  0,  UNFINISHED
          """)
  void shouldJudgeIncidents(
      long completed1,
      long running1,
      long incidents1,
      long completed2,
      long running2,
      long incidents2,
      Verdict expected) {
    var verdicts =
        of(sums(completed1, 5, running1, incidents1), sums(completed2, 5, running2, incidents2));

    assertEquals(expected, verdict(Kind.INCIDENTS, verdicts));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the candidate's completed instances, their duration, and its running instances
          200, 1000, 0,   NO_DIFFERENCE
          200, 1080, 0,   NO_DIFFERENCE
          200, 1200, 0,   WORSE
          200, 500,  0,   BETTER
          180, 500,  20,  BETTER
          10,  2000, 0,   WORSE
          9,   2000, 0,   TOO_FEW
          # Only the fast instances have ended.
          80,  10,   120, UNFINISHED
          0,   0,    200, UNFINISHED
          """)
  void shouldJudgeDurations(long completed, long durationMs, long running, Verdict expected) {
    var verdicts = of(sums(200, 1_000, 0, 0), sums(completed, durationMs, running, 0));

    assertEquals(expected, verdict(Kind.DURATION, verdicts));
  }

  @Test
  void shouldCallOtherEndEventsDifferentAndMoreCancellationsWorse() {
    // given
    var baseline = sample(1, sums(100, 5, 0, 0), Map.of("paid", 100L));
    var rejecting = sample(2, sums(100, 5, 0, 0), Map.of("paid", 50L, "rejected", 50L));
    FigureSums canceling = sums(50, 5, 0, 0);
    canceling.addEnded(false, 5L, 50);

    // when
    List<Measure> measures = new Verdicts(baseline, rejecting).measures();
    var worse = new Verdicts(baseline, sample(2, canceling, Map.of("paid", 50L)));

    // then
    assertEquals(
        List.of(
            "Instances with incidents: No clear difference.",
            "Canceled instances: No clear difference.",
            "Reached end event paid: Version 2 has a lower share.",
            "Reached end event rejected: Version 2 has a higher share.",
            "Median duration: No clear difference."),
        measures.stream().map(each -> each.label() + ": " + each.text()).toList());
    assertEquals(Verdict.DIFFERENT, Verdicts.overall(measures));
    assertEquals(
        "Version 2 is worse than version 1: cancellations.", worse.summary(worse.measures()));
  }

  @Test
  void shouldNotTakeRunningInstancesForAnotherOutcome() {
    var baseline = sample(1, sums(200, 5, 0, 0), Map.of("paid", 200L));
    var younger = sample(2, sums(100, 5, 100, 0), Map.of("paid", 100L));

    assertEquals(Verdict.UNFINISHED, verdict(Kind.END_EVENT, new Verdicts(baseline, younger)));
  }

  @Test
  void shouldRarelyFindADifferenceBetweenEqualVersions() {
    // given
    var random = new SplittableRandom(1);
    int differences = 0;

    // when
    for (int run = 0; run < 200; run++) {
      Verdict verdict = Verdicts.overall(of(drawn(1_000, random), drawn(120, random)).measures());
      if (verdict != Verdict.NO_DIFFERENCE) differences++;
    }

    // then
    assertTrue(differences <= 10, differences + " of 200");
  }

  private static FigureSums drawn(int instances, SplittableRandom random) {
    var sums = new FigureSums();
    for (int i = 0; i < instances; i++) {
      sums.addEnded(random.nextInt(20) > 0, (long) (1_000 * random.nextExponential()), 1);
      if (random.nextInt(10) == 0) sums.addIncidents(1);
    }
    return sums;
  }
}
