package io.skep.domain.engine.process.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "* * * * * *            | 2026-02-27T23:59:59 | 2026-02-28T00:00:00",
        "*/15 * * * * *         | 2026-01-01T00:00:00 | 2026-01-01T00:00:15",
        "5/20 * * * * ?         | 2026-01-01T00:00:45 | 2026-01-01T00:01:05",
        "0 0 8-10 * * *         | 2026-01-01T10:00:00 | 2026-01-02T08:00:00",
        "0 0/30 8-10 * * *      | 2026-01-01T10:00:00 | 2026-01-01T10:30:00",
        "0 0 9-17 * * MON-FRI   | 2026-07-03T17:00:00 | 2026-07-06T09:00:00",
        "0 0 0 25 12 ?          | 2026-12-25T00:00:00 | 2027-12-25T00:00:00",
        "0 0 0 L * *            | 2028-02-01T00:00:00 | 2028-02-29T00:00:00",
        "0 0 0 L-3 * *          | 2026-02-01T00:00:00 | 2026-02-25T00:00:00",
        "0 0 0 1W * *           | 2026-07-31T00:00:00 | 2026-08-03T00:00:00",
        "0 0 0 15w * *          | 2026-08-01T00:00:00 | 2026-08-14T00:00:00",
        "0 0 0 LW * *           | 2026-05-01T00:00:00 | 2026-05-29T00:00:00",
        "0 0 0 * * 5L           | 2026-07-01T00:00:00 | 2026-07-31T00:00:00",
        "0 0 0 * * THUL         | 2026-07-01T00:00:00 | 2026-07-30T00:00:00",
        "0 0 0 ? * 5#2          | 2026-07-01T00:00:00 | 2026-07-10T00:00:00",
        "0 0 0 ? * MON#1        | 2026-07-01T00:00:00 | 2026-07-06T00:00:00",
        "0 0 0 * * 0            | 2026-07-01T00:00:00 | 2026-07-05T00:00:00",
        "0 0 0 * * 7            | 2026-07-01T00:00:00 | 2026-07-05T00:00:00",
        "0 0 0 * * sun-tue      | 2026-07-01T00:00:00 | 2026-07-05T00:00:00",
        "0 0 0 13 * FRI         | 2026-04-01T00:00:00 | 2026-11-13T00:00:00",
        "0 0 0 29 FEB MON       | 2026-01-01T00:00:00 | 2044-02-29T00:00:00",
        "1,31 5,10 0 1,L JAN,jun * | 2026-06-01T00:10:31 | 2026-06-30T00:05:01",
        "@yearly                | 2026-06-01T00:00:00 | 2027-01-01T00:00:00",
        "@Annually              | 2026-06-01T00:00:00 | 2027-01-01T00:00:00",
        "@monthly               | 2026-06-01T00:00:00 | 2026-07-01T00:00:00",
        "@weekly                | 2026-07-01T00:00:00 | 2026-07-05T00:00:00",
        "@midnight              | 2026-07-01T00:00:00 | 2026-07-02T00:00:00",
        "@hourly                | 2026-07-01T00:59:00 | 2026-07-01T01:00:00"
      })
  void shouldFindTheNextTime(String expression, String after, String next) {
    assertEquals(LocalDateTime.parse(next), new Cron(expression).after(LocalDateTime.parse(after)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 0 * * *",
        "0 0 0 * * * *",
        "60 * * * * *",
        "* 60 * * * *",
        "* * 24 * * *",
        "* * * 0 * *",
        "* * * 32 * *",
        "* * * * 13 *",
        "* * * * * 8",
        "* * * * * XYZ",
        "5-1 * * * * *",
        "*/0 * * * * *",
        "1, * * * * *",
        "- * * * * *",
        "* * * * * MON#6",
        "* * * W * *",
        "@reboot",
        "\u0663 * * * * *"
      })
  void shouldRefuseWhatIsNone(String expression) {
    var refusal = assertThrows(DateTimeException.class, () -> new Cron(expression));
    assertTrue(refusal.getMessage().startsWith("Expected a cron expression"), refusal::getMessage);
  }

  @Test
  void shouldSayThatThereIsNoSuchDay() {
    var cron = new Cron("0 0 0 30 2 *");
    assertThrows(
        DateTimeException.class, () -> cron.after(LocalDateTime.parse("2026-01-01T00:00:00")));
  }

  /// Against a search that tries each second.
  @Test
  void shouldFindWhatASearchSecondBySecondFinds() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    for (int round = 0; round < 200; round++) {
      int second = random.nextInt(60);
      int minute = random.nextInt(60);
      int step = random.nextInt(1, 30);
      var time = LocalDateTime.of(2026, 12, 31, 22, 0).plusSeconds(random.nextInt(20_000));
      var cron = new Cron("%s %s/%s * * * *".formatted(second, minute, step));

      var expected = time.plusSeconds(1);
      while (expected.getSecond() != second
          || expected.getMinute() < minute
          || (expected.getMinute() - minute) % step != 0) expected = expected.plusSeconds(1);

      assertEquals(expected, cron.after(time), () -> "repeat with -Dseed=" + seed);
    }
  }
}
