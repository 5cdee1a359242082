package io.skep.adapter.connector.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RateLimitTest {
  private final RateLimit limit = RateLimit.perSecond(10);

  @Test
  void shouldLetTheRequestsOfOneSecondPassAtOnceAndNoMore() {
    assertEquals(10, passing(-5_000));
    assertEquals(3, passing(-4_700));
    assertEquals(10, passing(60_000));
  }

  private long passing(long atMs) {
    return IntStream.range(0, 100).filter(_ -> limit.tryTake(atMs * 1_000_000)).count();
  }
}
