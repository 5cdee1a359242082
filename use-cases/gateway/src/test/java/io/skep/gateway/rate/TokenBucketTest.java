package io.skep.gateway.rate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.policy.rate.TokenBucket;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
  private final TokenBucket limit = TokenBucket.perSecond(10);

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
