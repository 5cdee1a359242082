package io.skep.gateway.statistics;

import static io.skep.gateway.statistics.ComparedHistory.NEVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.gateway.statistics.ComparedHistory.Instance;
import io.skep.port.in.rollout.VersionComparisons.Kind;
import io.skep.port.in.rollout.VersionComparisons.Measure;
import io.skep.port.in.rollout.VersionComparisons.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictsTest {
  private static final long MINUTE_MS = 60_000;
  private static final long NOW_MS = 10 * MINUTE_MS;

  private final ComparedHistory history = new ComparedHistory(NOW_MS);

  /// What becomes of an instance.
  private interface Life {
    /// @param index counts the instances of its version, from 0
    void run(Instance instance, int index, long startMs);
  }

  private static final Life FINE = (instance, _, ms) -> pay(instance, ms, 1_000);
  private static final Life FAILING =
      (instance, _, ms) -> instance.reach("pay", ms).fail("pay", ms);

  private static void pay(Instance instance, long startMs, long durationMs) {
    instance.reach("pay", startMs).complete("paid", startMs + durationMs);
  }

  /// Starts instances of a version at even intervals during one minute.
  private void start(int version, int minute, int count, Life life) {
    for (int i = 0; i < count; i++) {
      long startMs = minute * MINUTE_MS + i * MINUTE_MS / count;
      life.run(history.start(version, startMs), i, startMs);
    }
  }

  private Verdicts compare() {
    return history.compare(0, List.of());
  }

  private static Measure measure(Kind kind, Verdicts verdicts) {
    return verdicts.measures().stream()
        .filter(each -> each.kind() == kind)
        .findFirst()
        .orElseThrow();
  }

  private static String summary(Verdicts verdicts) {
    return verdicts.summary(verdicts.measures());
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # baseline: instances, and every how many of them fail; the same for the candidate
          0,    0,  0,   0,  TOO_FEW
          1000, 0,  9,   1,  TOO_FEW
          1000, 0,  10,  1,  WORSE
          1000, 0,  99,  0,  TOO_FEW
          200,  0,  200, 40, NO_DIFFERENCE
          200,  0,  200, 12, WORSE
          200,  12, 200, 0,  BETTER
          200,  1,  200, 0,  BETTER
          """)
  void shouldJudgeIncidents(int count1, int every1, int count2, int every2, Verdict expected) {
    start(1, 0, count1, failingEvery(every1));
    start(2, 0, count2, failingEvery(every2));

    assertEquals(expected, measure(Kind.INCIDENTS, compare()).verdict());
  }

  private static Life failingEvery(int every) {
    return (instance, i, ms) -> (every > 0 && i % every == 0 ? FAILING : FINE).run(instance, i, ms);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the candidate's instances, their duration, and every how many of them stall
          200, 1000, 0, NO_DIFFERENCE, No clear difference.
          200, 1080, 0, NO_DIFFERENCE, No clear difference.
          200, 1200, 0, WORSE,         Version 2 is slower.
          200, 500,  0, BETTER,        Version 2 is faster.
          10,  2000, 0, WORSE,         Version 2 is slower.
          9,   2000, 0, TOO_FEW,       Too few instances to tell.
          119, 1000, 1, WORSE,         Version 2 has completed no instance.
          # The instances that end are fast.
          200, 10,   2, WORSE,         Version 2 has more slow or stalled instances.
          """)
  void shouldJudgeDurations(int count, long durationMs, int every, Verdict expected, String text) {
    start(1, 0, 200, FINE);
    start(
        2, 0, count, (it, i, ms) -> pay(it, ms, every > 0 && i % every == 0 ? NEVER : durationMs));

    Measure duration = measure(Kind.DURATION, compare());

    assertEquals(List.of(expected, text), List.of(duration.verdict(), duration.text()));
  }

  @Test
  void shouldNotCallInstancesSlowThatAreYoungerThanTheUsualDuration() {
    start(1, 0, 200, (instance, _, ms) -> pay(instance, ms, 5 * MINUTE_MS));
    start(1, 8, 200, (instance, _, ms) -> pay(instance, ms, 5 * MINUTE_MS));
    start(2, 8, 200, (instance, _, ms) -> pay(instance, ms, NEVER));

    assertEquals(Verdict.UNFINISHED, Verdicts.overall(compare().measures()));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0, false", "1, true", "1, false"})
  void shouldBlameNoVersionForAnOutageAtOneShare(int minuteOfOutage, boolean knowsChange) {
    // given
    Life retried = (instance, _, ms) -> pay(instance.fail("pay", ms), ms, MINUTE_MS);
    start(1, 0, 380, minuteOfOutage == 0 ? retried : FINE);
    start(2, 0, 20, minuteOfOutage == 0 ? retried : FINE);
    start(1, 1, 200, minuteOfOutage == 1 ? retried : FINE);
    start(2, 1, 200, minuteOfOutage == 1 ? retried : FINE);

    // when
    Verdicts verdicts = history.compare(0, knowsChange ? List.of(MINUTE_MS) : null);

    // then
    assertEquals("There is no clear difference between versions 1 and 2.", summary(verdicts));
    assertTrue(verdicts.hasMisleadingTotals());
  }

  @Test
  void shouldLeaveOutABurstThatAKnownChangeSplits() {
    for (int version : List.of(1, 2)) {
      start(version, 0, 10, FINE);
      start(version, 8, 10, FINE);
    }
    long changeMs = 4 * MINUTE_MS + 1;
    for (int i = 0; i < 50; i++) {
      FINE.run(history.start(1, changeMs - 1), i, changeMs - 1);
      FAILING.run(history.start(2, changeMs), i, changeMs);
    }

    assertEquals(
        Verdict.TOO_FEW, Verdicts.overall(history.compare(0, List.of(changeMs)).measures()));
  }

  @Test
  void shouldCountIncidentsAmongTheInstancesThatGotThatFar() {
    start(1, 0, 300, (instance, i, ms) -> instance.reach("pay", i % 10 == 0 ? ms : NEVER));
    start(2, 0, 300, (instance, i, ms) -> FAILING.run(instance, i, i % 10 == 0 ? ms : NEVER));

    assertEquals(
        "Version 2 has a higher share at pay: 30 of 30 that got that far, against 0 of 30.",
        measure(Kind.INCIDENTS, compare()).text());
  }

  @Test
  void shouldNotBlameAVersionForReachingAnUnreliableTaskSooner() {
    start(1, 0, 100, failingEvery(4));
    start(1, 1, 300, (instance, _, _) -> instance.reach("pay", NEVER));
    start(2, 1, 300, failingEvery(4));

    Verdicts verdicts = history.compare(MINUTE_MS, List.of());

    assertEquals(Verdict.UNFINISHED, measure(Kind.INCIDENTS, verdicts).verdict());
  }

  @Test
  void shouldFindIncidentsAtANewElementWhileTheBaselineWaits() {
    start(1, 0, 100, (instance, _, ms) -> instance.reach("wait", ms));
    start(2, 0, 20, FAILING);

    assertEquals("Version 2 is worse than version 1: incidents.", summary(compare()));
  }

  @Test
  void shouldNotBlameARenamedElement() {
    start(1, 0, 200, (instance, _, ms) -> instance.reach("old", ms).fail("old", ms));
    start(2, 0, 200, FAILING);

    assertEquals(Verdict.UNFINISHED, measure(Kind.INCIDENTS, compare()).verdict());
  }

  @Test
  void shouldCompareVersionsThatRanOneAfterTheOtherOnlyOutsideARollout() {
    start(1, 0, 200, FINE);
    start(2, 1, 200, failingEvery(4));

    Verdicts afterDeployment = history.compare(0, null);
    Verdicts inRollout = history.compare(0, List.of(MINUTE_MS));

    assertEquals(Verdict.WORSE, measure(Kind.INCIDENTS, afterDeployment).verdict());
    assertTrue(afterDeployment.cohorts().strata().isPooled());
    assertTrue(summary(inRollout).startsWith("Too few instances started at the same time"));
    assertFalse(inRollout.cohorts().strata().isPooled());
  }

  @Test
  void shouldCallOtherEndEventsDifferent() {
    start(1, 0, 200, FINE);
    start(2, 0, 200, (it, i, ms) -> it.complete(i % 2 == 0 ? "paid" : "rejected", ms + 1_000));

    List<Measure> measures = compare().measures();

    assertEquals(
        List.of(
            "Instances with incidents: No clear difference.",
            "Canceled instances: No clear difference.",
            "Reached end event paid: Version 2 has a lower share.",
            "Reached end event rejected: Version 2 has a higher share.",
            "Median duration: No clear difference."),
        measures.stream().map(each -> each.label() + ": " + each.text()).toList());
    assertEquals(Verdict.DIFFERENT, Verdicts.overall(measures));
  }

  @Test
  void shouldCallMoreCancellationsWorse() {
    start(1, 0, 100, FINE);
    start(2, 0, 50, FINE);
    start(2, 0, 50, (instance, _, ms) -> instance.cancel(ms));

    assertEquals("Version 2 is worse than version 1: cancellations.", summary(compare()));
  }

  @Test
  void shouldNotTakeRunningInstancesForAnotherOutcome() {
    start(1, 0, 200, FINE);
    start(2, 0, 200, (instance, i, ms) -> pay(instance, ms, i % 2 == 0 ? NEVER : 1_000));

    assertEquals(Verdict.UNFINISHED, measure(Kind.END_EVENT, compare()).verdict());
  }
}
