package io.skep.bootstrap.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class JvmHeapTest {
  private static final int BYTES = 20_000_000;

  @Test
  void shouldTellWhatCollectionsLeave() {
    // given
    var heap = new JvmHeap();
    var more = new AtomicReference<>(new byte[BYTES]);
    System.gc();
    long before = heap.usedBytes();

    // when: the garbage of other tests can only add to what is freed
    more.set(null);
    System.gc();

    // then
    long freed = before - heap.usedBytes();
    assertTrue(freed > BYTES / 2, () -> "freed " + freed);
    assertTrue(heap.usedBytes() < heap.maxBytes());
  }
}
