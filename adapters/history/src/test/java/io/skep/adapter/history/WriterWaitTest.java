package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WriterWaitTest {
  private static final long NEVER = Long.MAX_VALUE;

  private long nowMs;

  /// Waits for a writer that makes steps, works and finishes at the given times in milliseconds.
  private void await(long stepsUntilMs, long worksUntilMs, long doneAtMs) throws Exception {
    new WriterWait(
            () -> Math.min(nowMs, stepsUntilMs), () -> Math.min(nowMs, worksUntilMs) * 1_000_000)
        .await(
            ms -> {
              nowMs += ms;
              return nowMs >= doneAtMs;
            },
            30_000,
            600_000);
  }

  @Test
  void shouldWaitForAWriterThatWorksOnOneLongStep() throws Exception {
    await(0, NEVER, 300_000);

    assertEquals(300_000, nowMs);
  }

  @Test
  void shouldWaitWithoutALimitWhileTheWriterMakesSteps() throws Exception {
    await(NEVER, 0, 3_600_000);

    assertEquals(3_600_000, nowMs);
  }

  @Test
  void shouldReportAHangAfterTheTimeThatItNames() {
    // when the writer hangs soon after the wait has begun
    IOException hang = assertThrows(IOException.class, () -> await(1_000, 2_000, NEVER));

    // then
    assertEquals("the disk has accepted no writes for 30 seconds", hang.getMessage());
    assertEquals(32_000, nowMs);
  }

  @Test
  void shouldGiveUpOnAStepThatNeverEnds() {
    assertThrows(WriterWait.BusyException.class, () -> await(1_000, NEVER, NEVER));

    assertEquals(601_000, nowMs);
  }
}
