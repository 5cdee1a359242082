package io.skep.domain.engine.process.queue;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Engine;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A delay changes no result: see [DelayedPair]. `-Dseeds=` sets the number of models.
class SameWithoutDelaysTest {
  private static final int SEEDS = Integer.getInteger("seeds", 300);

  @Test
  void shouldGiveTheSamePathsValuesAndIncidents() {
    Seeds.of(SEEDS, random -> new DelayedPair(random, false).compare(Engine.LOGIC_VERSION));
  }

  @Test
  void shouldCountDurationsAsWithoutADelay() {
    Seeds.of(SEEDS, random -> new DelayedPair(random, false, true).compare(Engine.LOGIC_VERSION));
  }

  /// Timers of several called instances in safe mode, and a deadline around a called instance that
  /// only waits.
  @ParameterizedTest
  @ValueSource(longs = {3059, 4426, 5627})
  void shouldCountDurationsInRareOrders(long seed) {
    new DelayedPair(new SplittableRandom(seed), false, true).compare(Engine.LOGIC_VERSION);
  }

  /// Timers of one millisecond, messages with several receivers, and called instances that continue
  /// without their callers.
  @ParameterizedTest
  @ValueSource(
      longs = {
        9363, 20618, 20877, 24322, 25522, 35787, 37168, 37332, 38352, 41501, 45267, 60631, 64490,
        65305, 75377, 79452, 88637, 89536, 102277, 126773, 203280, 225236, 230684, 281055, 562497,
        582833, 608513, 621031, 650876, 708066, 742427, 809938
      })
  void shouldGiveTheSameResultsInRareOrders(long seed) {
    new DelayedPair(new SplittableRandom(seed), false).compare(Engine.LOGIC_VERSION);
  }

  @Test
  void shouldFindTheWrongResultsOfLogic18() {
    assertThrows(
        AssertionError.class,
        () -> Seeds.of(200, random -> new DelayedPair(random, false).compare(18)));
  }

  @Test
  void shouldKeepTheInvariantsAndSurviveRestartsWhileCausesWait() {
    Seeds.of(SEEDS / 30, random -> new DelayedPair(random, true).compare(Engine.LOGIC_VERSION));
  }
}
