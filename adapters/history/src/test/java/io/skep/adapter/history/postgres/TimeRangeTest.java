package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.TimeRange.DAY_MS;
import static io.skep.adapter.history.postgres.TimeRange.HOUR_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeRangeTest {
  @Test
  void shouldDivideAnyRetentionIntoFewPeriods() {
    assertEquals(HOUR_MS, TimeRange.periodMs(Duration.ZERO));
    assertEquals(7 * HOUR_MS, TimeRange.periodMs(Duration.ofDays(7)));
    assertEquals(16 * DAY_MS, TimeRange.periodMs(Duration.ofDays(365)));
    assertEquals(180 * DAY_MS, TimeRange.periodMs(null));
    for (int days = 1; days <= 3_650; days++)
      assertTrue(days * DAY_MS <= 24 * TimeRange.periodMs(Duration.ofDays(days)), days + " days");
  }

  @Test
  void shouldFitBetweenTheRangesOfAnotherRetention() {
    var others =
        List.of(
            new TimeRange(Long.MIN_VALUE, 11 * DAY_MS), new TimeRange(18 * DAY_MS, 19 * DAY_MS));

    TimeRange range = TimeRange.around(12 * DAY_MS, 10 * DAY_MS, others);

    assertEquals(new TimeRange(11 * DAY_MS, 18 * DAY_MS), range);
    assertEquals("job_1970_01_12_00", range.partitionOf("job"));
    assertEquals("job_before_1970_01_12_00", others.getFirst().partitionOf("job"));
  }
}
