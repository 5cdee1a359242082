package io.skep.cli.argument;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.cli.output.Problem;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarPeriodTest {
  private static ZonedDateTime inBerlin(String time) {
    return Instant.parse(time).atZone(ZoneId.of("Europe/Berlin"));
  }

  @ParameterizedTest
  @CsvSource({
    "last-quarter, 2027-01-05T12:00:00Z, 2026-09-30T22:00:00Z, 2026-12-31T23:00:00Z",
    "last-month,   2028-03-31T12:00:00Z, 2028-01-31T23:00:00Z, 2028-02-29T23:00:00Z",
    "last-month,   2026-12-31T23:30:00Z, 2026-11-30T23:00:00Z, 2026-12-31T23:00:00Z",
    "this-month,   2026-03-10T12:00:00Z, 2026-02-28T23:00:00Z, 2026-03-31T22:00:00Z",
    "this-quarter, 2026-06-30T12:00:00Z, 2026-03-31T22:00:00Z, 2026-06-30T22:00:00Z"
  })
  void shouldBeginAndEndAtLocalMidnight(String name, String now, Instant from, Instant to) {
    assertEquals(
        new TimeFilter.Period(from.toEpochMilli(), to.toEpochMilli()),
        CalendarPeriod.of(name, inBerlin(now)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "month", "last-year", "30d"})
  void shouldRefuseOtherNames(String name) {
    assertThrows(
        Problem.Misuse.class, () -> CalendarPeriod.of(name, inBerlin("2026-03-10T12:00:00Z")));
  }
}
