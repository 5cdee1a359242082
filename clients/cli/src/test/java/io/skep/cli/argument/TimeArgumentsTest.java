package io.skep.cli.argument;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "2d, 2026-01-08T00:00:00Z",
    "1h30m, 2026-01-09T22:30:00Z",
    "PT2H, 2026-01-09T22:00:00Z",
    "now, 2026-01-10T00:00:00Z",
    "2026-01-02 03:04:05 UTC, 2026-01-02T03:04:05Z",
    "30m, 2026-01-09T23:30:00Z",
    "2026-01-02 03:04:05, 2026-01-02T03:04:05Z",
    "2026-01-02T03:04-01:00, 2026-01-02T04:04:00Z"
  })
  void shouldReadTimesAndAges(String typed, Instant meant) {
    assertEquals(meant, TimeArguments.past("--from", typed, Instant.parse("2026-01-10T00:00:00Z")));
  }

  @Test
  void shouldReadTheSpansThatItWrites() {
    var random = new Random(Long.getLong("seed", Long.getLong("firstSeed", 1)));
    for (int i = 0; i < 1_000; i++) {
      long seconds = 60 + random.nextLong(1L << random.nextInt(1, 30));
      long read = 0;
      for (String part : TimeSpans.text(seconds * 1_000).split(" ", -1))
        read += TimeSpans.parse("", part) / 1_000;
      assertTrue(read <= seconds && read > seconds * 0.95, seconds + " s as " + read);
    }
  }

  @Test
  void shouldReadAnOffsetWithoutAColon() {
    Instant expected = Instant.parse("2026-12-27T08:31:25.381Z");

    assertEquals(
        expected, TimeArguments.past("--from", "2026-12-27T09:31:25.381+0100", Instant.EPOCH));
    assertEquals(
        expected, TimeArguments.future("--to", "2026-12-27T09:31:25.381+0100", Instant.EPOCH));
  }
}
