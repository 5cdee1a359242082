package io.skep.domain.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private final Backoff backoff = new Backoff(50, 300);

  @Test
  void shouldDoubleUpToTheLimit() {
    assertEquals(
        List.of(50L, 100L, 200L, 300L, 300L),
        LongStream.iterate(backoff.firstMs(), backoff::after).limit(5).boxed().toList());
  }

  @Test
  void shouldGiveTheSamePausesByCountWithoutOverflow() {
    long pauseMs = backoff.firstMs();
    for (int count = 0; count < 200; count++, pauseMs = backoff.after(pauseMs))
      assertEquals(pauseMs, backoff.afterPauses(count));
  }
}
