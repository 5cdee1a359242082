package io.skep.benchmarks.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EngineLoadTest {
  private final EngineLoad load = new EngineLoad(4);
  private final FakeEngine engine = new FakeEngine();

  private final class FakeEngine implements Engine {
    final AtomicInteger started = new AtomicInteger();
    final AtomicInteger completed = new AtomicInteger();
    private final Queue<String> tasks = new ConcurrentLinkedQueue<>();

    @Override
    public void start(String processId, Map<String, Object> variables) {
      int number = started.incrementAndGet();
      if (processId.equals("task")) tasks.add("task-" + number);
    }

    @Override
    public List<String> lockTasks(int most) {
      var locked = new ArrayList<String>();
      while (locked.size() < most && !tasks.isEmpty()) locked.add(tasks.remove());
      return locked;
    }

    @Override
    public void complete(String taskId) {
      completed.incrementAndGet();
      load.ended();
    }

    @Override
    public void close() {}
  }

  @Test
  void shouldCompleteEachTaskThatItStarts() throws Exception {
    // when
    double perSecond = load.run(engine, "task", 1);

    // then
    assertTrue(perSecond > 0);
    assertTrue(engine.started.get() > 0);
    assertEquals(engine.started.get(), engine.completed.get());
  }

  @Test
  void shouldCountWhatItCreates() throws Exception {
    // when
    double perSecond = load.run(engine, "create", 1);

    // then
    assertTrue(perSecond > 0);
    assertTrue(perSecond <= engine.started.get());
    assertEquals(0, engine.completed.get());
  }
}
