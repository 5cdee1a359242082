package io.skep.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurationTextTest {
  private static final int TRIES = 5_000;
  private static final long SEED = Long.getLong("seed", Long.getLong("firstSeed", 1));

  private record Unit(Duration length, List<String> names) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit(Duration.ofNanos(1_000), List.of("us", "µs", "micros", "microseconds")),
          new Unit(Duration.ofMillis(1), List.of("ms", "millis", "millisecond")),
          new Unit(Duration.ofSeconds(1), List.of("s", "sec", "seconds")),
          new Unit(Duration.ofMinutes(1), List.of("m", "min", "minutes")),
          new Unit(Duration.ofHours(1), List.of("h", "hr", "hours")),
          new Unit(Duration.ofDays(1), List.of("d", "day", "days")),
          new Unit(Duration.ofDays(7), List.of("w", "week", "weeks")));

  private final SplittableRandom random = new SplittableRandom(SEED);

  @Test
  void shouldReadTheSumOfAnyPartsAndItsIsoForm() {
    for (int i = 0; i < TRIES; i++) {
      // given
      var text = new StringBuilder();
      Duration sum = Duration.ZERO;
      for (int parts = random.nextInt(1, 6); parts > 0; parts--) {
        Unit unit = any(UNITS);
        long whole = random.nextLong(1_000_000_000);
        int tenths = random.nextBoolean() ? 0 : random.nextInt(10);
        text.append(whole).append(tenths == 0 ? "" : "." + tenths).append(any(List.of("", " ")));
        text.append(any(unit.names())).append(any(List.of("", " ")));
        sum = sum.plus(unit.length().multipliedBy(10 * whole + tenths).dividedBy(10));
      }

      // when
      for (String form :
          List.of(text.toString(), text.toString().toUpperCase(Locale.ROOT), sum.toString())) {
        // then
        assertEquals(sum, DurationText.parse(form), () -> form + ", repeat with -Dseed=" + SEED);
      }
    }
  }

  @Test
  void shouldReadOrRefuseAnyText() {
    var pieces = List.of("P", "T", "D", "H", "S", "w", "ms", "-", ".", " ", "1", "999999999");
    for (int i = 0; i < TRIES; i++) {
      // given
      var text = new StringBuilder();
      for (int count = random.nextInt(8); count > 0; count--) text.append(any(pieces));

      // when
      Duration duration;
      try {
        duration = DurationText.parse(text.toString());
      } catch (IllegalArgumentException e) {
        continue;
      }

      // then
      assertTrue(duration.toMillis() >= 0, () -> text + ", repeat with -Dseed=" + SEED);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "5", "1h 30", "-5s", "PT-5S", "P1M", "1y", "0.1ns", "P99999999999999D"})
  void shouldRefuse(String text) {
    assertThrows(IllegalArgumentException.class, () -> DurationText.parse(text));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
