package io.skep.mover.operaton;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Instant;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CycleTest {
  @Test
  @Tag("slow")
  void shouldCountRepetitionsThatAreLeft() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", 1));
    var random = new SplittableRandom(seed);
    for (int round = 0; round < 5_000; round++) {
      // given
      int repetitions = random.nextInt(1, 1_000);
      int fired = random.nextInt(repetitions);
      long seconds = random.nextLong(10, 100_000);
      Instant began = Instant.ofEpochMilli(random.nextLong(1L << 41));
      Instant origin = Instant.ofEpochSecond(began.getEpochSecond());
      Instant created =
          origin.plusSeconds(fired * seconds).plusMillis(random.nextLong(1_000 * (seconds - 3)));
      Cycle plain = Cycle.of("R%d/PT%dS".formatted(repetitions, seconds));
      Cycle dated =
          Cycle.of("R%d/%s/PT%dS".formatted(repetitions, origin.plusSeconds(seconds), seconds));

      // when, then
      assertEquals(repetitions - fired, plain.left(began, created), () -> "-Dseed=" + seed);
      assertEquals(repetitions - fired, dated.left(began, created), () -> "-Dseed=" + seed);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"R/PT1H", "0 0 * * * ?", "R3/PTxH", "R3/2027-13-01T00:00Z/P1D", ""})
  void shouldKnowNoNumberOf(String text) {
    assertNull(Cycle.of(text));
  }
}
