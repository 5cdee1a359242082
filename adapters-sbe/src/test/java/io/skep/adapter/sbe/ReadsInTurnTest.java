package io.skep.adapter.sbe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.skep.threads.Arrivals;
import org.junit.jupiter.api.Test;

class ReadsInTurnTest {

  @Test
  void shouldReadNoMoreOnceThereIsPlentyToDo() {
    // given: a read that was full, so that there may be more
    var reads = new ReadsInTurn().newHandle();
    reads.reset(new EmbeddedChannel().config());
    reads.incMessagesRead(1);
    reads.attemptedBytesRead(10);
    reads.lastBytesRead(10);
    Arrivals.begin();
    try {
      assertTrue(reads.continueReading());

      // when
      for (int i = 0; i < 1_000; i++) Arrivals.whenOver(ReadsInTurnTest::nothing);

      // then
      assertFalse(reads.continueReading());
    } finally {
      while (Arrivals.isLeft()) Arrivals.end();
    }
  }

  private static void nothing() {}
}
