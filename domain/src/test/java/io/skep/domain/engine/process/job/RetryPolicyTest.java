package io.skep.domain.engine.process.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryPolicyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PT1S | '' | '' | [1000, 1000, 1000, 1000, 1000]",
        "PT1S | 2 | PT10S | [1000, 2000, 4000, 8000, 10000]",
        "PT1S | 1.5 | '' | [1000, 1500, 2250, 3375, 5063]",
        "PT0S, PT1M ,PT5M | '' | '' | [0, 60000, 300000, 300000, 300000]",
        "PT1S,PT2S | 3 | '' | [1000, 2000, 6000, 18000, 54000]"
      })
  void shouldGrowUpToItsMaximum(String backoff, String multiplier, String max, String waits) {
    var policy = RetryPolicy.parse(backoff, multiplier, max, "", List.of());

    var given = IntStream.rangeClosed(1, 5).mapToObj(failure -> policy.backoffMs(failure, 1));

    assertEquals(waits, given.toList().toString());
  }

  @Test
  void shouldSpreadWhatHasReachedTheMaximum() {
    var policy = RetryPolicy.parse("PT1S", "100", "PT10S", "0.25", List.of());

    var waits =
        LongStream.range(0, 1_000)
            .map(seed -> policy.backoffMs(Integer.MAX_VALUE, seed))
            .summaryStatistics();

    assertTrue(waits.getMin() >= 7_500 && waits.getMin() < 7_600, waits::toString);
    assertTrue(waits.getMax() <= 10_000 && waits.getMax() > 9_900, waits::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5s | '' | '' | '' | backoff to be a duration such as PT30S",
        "P1M | '' | '' | '' | backoff to be a duration",
        "-PT1S | '' | '' | '' | backoff to be a duration",
        "P366D | '' | '' | '' | 365 days at most",
        "PT1S, | '' | '' | '' | backoff to be a duration",
        "PT1S | 0.5 | '' | '' | multiplier to be a number from 1 to 100",
        "PT1S | 1e999999999 | '' | '' | multiplier to be a number",
        "PT1S | '' | PT0S | '' | maxBackoff to be more than zero",
        "PT2S | '' | PT1S | '' | maxBackoff to be the first backoff, PT2S, or more",
        "PT1S | '' | '' | 20 | jitter to be a number from 0 to 1",
        "'' | 2 | '' | '' | a backoff beside multiplier",
        "'' | '' | '' | '' | it has none of them"
      })
  void shouldSayWhatIsWrong(
      String backoff, String multiplier, String max, String jitter, String said) {
    var e =
        assertThrows(
            IllegalArgumentException.class,
            () -> RetryPolicy.parse(backoff, multiplier, max, jitter, List.of()));

    assertTrue(e.getMessage().contains(said), e::getMessage);
  }

  @Test
  void shouldBoundItsErrors() {
    for (var errors : List.of(List.of(" "), List.of("x".repeat(257)), Collections.nCopies(33, "x")))
      assertThrows(IllegalArgumentException.class, () -> RetryPolicy.parse("", "", "", "", errors));
  }

  @Test
  void shouldRefuseAnyTextOrReadItAgainAsItWritesIt() {
    long seed = Seeds.first();
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 5_000; i++) {
      RetryPolicy policy;
      try {
        policy =
            RetryPolicy.parse(
                damaged("PT1.5S,P1DT2H", random),
                damaged("1.25", random),
                damaged("P20D", random),
                damaged("0.5", random),
                List.of("No"));
      } catch (IllegalArgumentException e) {
        assertTrue(e.getMessage().startsWith("Expected "), () -> seed + ": " + e);
        continue;
      }
      var form = RecordForm.of(RetryPolicy.class);
      assertEquals(policy, form.read(new StateReader(form.toBytes(policy))), "seed " + seed);
      assertEquals(
          policy,
          RetryPolicy.parse(
              policy.backoffText(),
              policy.multiplierText(),
              policy.maxBackoffText(),
              policy.jitterText(),
              policy.noRetryOn()),
          "seed " + seed);
      long ms = policy.backoffMs(random.nextInt(1, 2_000), random.nextLong());
      assertTrue(ms >= 0 && ms <= RetryPolicy.LONGEST_MS, "seed " + seed);
    }
  }

  private static String damaged(String text, SplittableRandom random) {
    var changed = new StringBuilder(text);
    while (random.nextInt(3) == 0) {
      String piece =
          List.of("0", "9", "99999999999", ".", ",", "-", "e", " ").get(random.nextInt(8));
      changed.insert(random.nextInt(changed.length() + 1), piece);
    }
    return changed.toString();
  }
}
