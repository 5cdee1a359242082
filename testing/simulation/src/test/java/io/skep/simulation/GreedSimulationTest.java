package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No process ends a broker or stalls its neighbor, see [GreedRun]. The seed also selects the
/// [Greed]. `-DgreedSeeds=` and `-DfirstGreedSeed=` run other seeds, and `-Dseed=` repeats one.
@Tag("slow")
class GreedSimulationTest {

  static LongStream seeds() {
    Long repeated = Long.getLong("seed");
    if (repeated != null) return LongStream.of(repeated);
    long first = Long.getLong("firstGreedSeed", 0);
    return LongStream.range(first, first + Integer.getInteger("greedSeeds", Greed.values().length));
  }

  @ParameterizedTest(name = "-Dseed={0}")
  @MethodSource("seeds")
  void shouldHoldAGreedyProcessAndFinishItBesideAModestOne(long seed) {
    Greed greed = List.of(Greed.values()).get(Math.floorMod(seed, Greed.values().length));
    new GreedRun(greed, new SplittableRandom(seed), true).play();
  }

  @Test
  void shouldRunOutOfMemoryWithoutHolds() {
    var run = new GreedRun(Greed.LOOPS, new SplittableRandom(0), false);

    AssertionError failure = assertThrows(AssertionError.class, run::play);

    assertTrue(failure.getMessage().contains("out of memory"), failure::getMessage);
  }
}
