package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class TurnQueueTest {
  private final TurnQueue queue = new TurnQueue();

  private boolean add(long position, long patienceMs) {
    try {
      if (!queue.awaitRoom(patienceMs)) return false;
      queue.add(new Turn(position, 0, List.of(), null));
      return true;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void shouldHoldUpWhoBringsTooMuchUntilItIsTaken() throws Exception {
    // given
    for (int i = 0; i < TurnQueue.MOST; i++) assertTrue(add(i, 0));
    assertFalse(add(-1, 0));

    // when
    var next = CompletableFuture.supplyAsync(() -> add(TurnQueue.MOST, 20_000));
    List<Turn> taken = List.copyOf(queue.take(0, true));

    // then
    assertTrue(next.join());
    assertEquals(TurnQueue.MOST, taken.size());
    assertEquals(List.of((long) TurnQueue.MOST), positions(queue.take(0, true)));
  }

  private static List<Long> positions(List<Turn> turns) {
    return turns.stream().map(Turn::position).toList();
  }
}
