package io.skep.adapter.sbe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventLoopsTest {

  @ParameterizedTest
  @CsvSource({"1, true, 1", "2, true, 1", "8, true, 4", "2, false, 2", "64, false, 16"})
  void shouldLeaveCoresToPartitions(int cores, boolean isBroker, int threads) {
    assertEquals(threads, EventLoops.threads(cores, isBroker));
  }

  @Test
  void shouldOfferEachThreadToBeWatched() throws InterruptedException {
    // given
    var loops = new EventLoops(3);
    var threads = ConcurrentHashMap.<Thread>newKeySet();
    var ran = new CountDownLatch(3);

    // when
    for (var each : loops.all()) {
      each.execute(
          () -> {
            threads.add(Thread.currentThread());
            ran.countDown();
          });
    }

    // then
    assertTrue(ran.await(60, TimeUnit.SECONDS));
    assertEquals(3, threads.size());
    loops.stop();
  }

  @Test
  void shouldEnd() {
    // given
    var loops = new EventLoops(1);
    loops.group().next().execute(() -> {});

    // when
    loops.stop();

    // then
    assertTrue(loops.group().isTerminated());
  }
}
