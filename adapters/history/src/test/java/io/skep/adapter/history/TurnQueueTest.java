package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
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
  void shouldHoldUpWhoBringsLargeTurnsAndLetSmallOnesPass() throws InterruptedException {
    // given
    var small = new TurnQueue(100_000);
    var text = JsonObject.of(List.of("a"), List.of(Json.quote("x".repeat(110_000))));

    // when
    small.add(new Turn(1, 0, List.of(new VariableCreated(3, 2, 2, text, 0)), null));

    // then
    assertFalse(small.awaitRoom(1));
    small.add(new Turn(2, 0, List.of(), null));
    assertTrue(small.awaitRoom(1));
    assertEquals(2, small.take(0, false).size());
  }

  @Test
  void shouldCountAPayloadThatChangedNoVariable() throws InterruptedException {
    // given
    var small = new TurnQueue(100_000);
    var text = JsonObject.of(List.of("a"), List.of(Json.quote("x".repeat(110_000))));
    var run = new TurnCause.CommandRun(0, new JobCommand.CompleteJob(3, text, null), null, 3, 0);

    // when
    small.add(new Turn(1, 0, Engine.LOGIC_VERSION, List.of(), List.of(run), null, null));

    // then
    assertFalse(small.awaitRoom(1));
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
