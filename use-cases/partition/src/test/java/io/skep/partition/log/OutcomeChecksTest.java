package io.skep.partition.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OutcomeChecksTest {
  private final OutcomeChecks there = new OutcomeChecks();
  private final OutcomeChecks here = new OutcomeChecks();

  private static void apply(OutcomeChecks checks, long index, long what) {
    checks.add(List.of(), what);
    checks.applied(index);
  }

  private void applyBoth(long index) {
    apply(there, index, index);
    apply(here, index, index);
  }

  @Test
  void shouldCoverEveryEntryHoweverManyAreAppliedBetweenStamps() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    long index = 1L << 40;
    for (int round = 0; round < 2_000; round++) {
      // given entries of which one does something else
      int between = random.nextInt(1, 15);
      int different = random.nextInt(between);
      long found = -1;
      for (int i = 0; i < between; i++) {
        index += random.nextInt(1, 3);
        apply(there, index, index);
        apply(here, index, i == different ? -index : index);
        found = index;
      }

      // when
      long stamp = there.take();

      // then
      assertEquals(found, here.firstDifference(stamp), "repeat with -Dseed=" + seed);
      index++;
      applyBoth(index);
      assertEquals(-1, here.firstDifference(there.take()), "repeat with -Dseed=" + seed);
    }
  }

  @Test
  void shouldReportNoDifferenceForEntriesThatItDidNotApply() {
    // given
    for (int i = 1; i <= 10; i++) apply(there, i, i);
    apply(here, 10, -10);

    // when, then
    assertEquals(-1, here.firstDifference(there.take()));
  }

  @Test
  void shouldAcceptEntriesOfEarlierVersionsAndOtherDigestVersions() {
    // given
    applyBoth(1);
    long stamp = there.take();

    // when, then
    assertEquals(-1, here.firstDifference(0));
    assertEquals(-1, here.firstDifference((stamp ^ 1) + (1L << 44)));
    assertEquals(1, here.firstDifference(stamp ^ 1));
  }
}
