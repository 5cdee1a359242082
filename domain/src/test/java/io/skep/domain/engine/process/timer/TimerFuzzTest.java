package io.skep.domain.engine.process.timer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.FuzzTarget;
import java.time.DateTimeException;
import java.util.List;

/// Durations, dates, cycles and cron expressions of timers.
final class TimerFuzzTest extends FuzzTarget {
  private static final long NOW_MS = 1_780_000_000_000L;

  @Override
  protected List<byte[]> seeds() {
    return texts(
        "PT10S",
        "-P1Y2M3W4DT5H6M7.891S",
        "2026-03-29T02:30:00+01:00[Europe/Berlin]",
        "2026-01-01T00:00:00@America/New_York",
        "R/PT1H",
        "R3/2026-01-31T00:00:00Z/P1M",
        "R-1/2020-10-25T02:30:00[Europe/Berlin]/P1DT1S",
        "0 0/15 9-17 * * MON-FRI",
        "0 0 0 L-3 JAN,6 ? [Pacific/Apia]",
        "*/7 1,2 3 15W * *",
        "0 0 0 ? * 5#2",
        "0 0 0 LW * FRIL",
        "@daily");
  }

  @Override
  protected void check(byte[] input) {
    String text = new String(input, UTF_8);
    readsOrRefuses(() -> TimerSchedule.after(NOW_MS, text));
    readsOrRefuses(() -> TimerSchedule.at(text));
    readsOrRefuses(
        () -> {
          var cycle = TimerSchedule.cycle(NOW_MS, text);
          long dueAtMs = cycle.firstAtMs();
          for (int i = 0; i < 3; i++) {
            long nextAtMs = TimerSchedule.next(dueAtMs, cycle.interval(), NOW_MS);
            assertTrue(nextAtMs > Math.max(dueAtMs, NOW_MS), text);
            dueAtMs = nextAtMs;
          }
        });
  }

  private static void readsOrRefuses(Runnable reading) {
    try {
      reading.run();
    } catch (DateTimeException e) {
      assertFalse(e.getMessage().isBlank());
    }
  }
}
