package io.skep.benchmarks.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.load.LastingOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class LastingLoadTest {
  private final FakeEngine engine = new FakeEngine();
  private final LastingLoad load = new LastingLoad(engine, 4);

  /// Fails a call that does not fit the state of its order.
  private static final class FakeEngine implements OrderEngine {
    /// The task or the message that each active order waits for.
    final Map<Long, String> states = new HashMap<>();

    private final Queue<Task> tasks = new ArrayDeque<>();
    int ended;
    boolean isBroken;

    @Override
    public synchronized void start(LastingOrder order) {
      enter(order.id(), null, "check");
    }

    @Override
    public synchronized void correlate(String message, long order) {
      if (isBroken) throw new IllegalStateException("broken");
      enter(order, message, message.equals("lasting-approved") ? "charge" : "close");
    }

    private void enter(long order, String expected, String task) {
      if (!Objects.equals(expected, states.put(order, task)))
        throw new IllegalStateException("Expected order " + order + " to wait for " + expected);
      tasks.add(new Task(Long.toString(order), order));
    }

    @Override
    public synchronized List<Task> lockOrderTasks(int most) {
      var locked = new ArrayList<Task>();
      while (locked.size() < most && !tasks.isEmpty()) locked.add(tasks.remove());
      return locked;
    }

    @Override
    public synchronized void complete(String taskId, Map<String, Object> variables) {
      long order = Long.parseLong(taskId);
      String task = states.remove(order);
      if (!variables.containsKey(task)) throw new IllegalStateException("Expected " + task);
      if (task.equals("close")) ended++;
      else states.put(order, task.equals("check") ? "lasting-approved" : "lasting-delivered");
    }
  }

  @Test
  void shouldFillHalfOfTheOrdersIntoEachWaitState() throws Exception {
    // when
    load.fill(200);

    // then
    assertEquals(200, engine.states.size());
    assertEquals(100, Collections.frequency(engine.states.values(), "lasting-approved"));
    assertEquals(100, Collections.frequency(engine.states.values(), "lasting-delivered"));
  }

  @Test
  void shouldEndOrdersAndKeepTheNumberThatWait() throws Exception {
    // given
    load.fill(200);

    // when
    double perSecond = load.run(1);

    // then
    assertTrue(engine.ended > 0);
    assertEquals(engine.ended, perSecond, 0.5 * engine.ended + 100);
    assertEquals(engine.states.size(), load.size());
    assertTrue(load.size() >= 200 && load.size() <= 200 + 64, () -> "waiting: " + load.size());
  }

  @Test
  void shouldFailInsteadOfWaitingForAStepThatHasFailed() {
    // given
    engine.isBroken = true;

    // when
    var failure = assertThrows(ExecutionException.class, () -> load.fill(200));

    // then
    assertEquals("broken", failure.getCause().getMessage());
  }
}
