package io.skep.benchmarks.peers;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// What `bin/skep bench` does to a gateway, for an engine whose calls block: threads that start
/// instances and do their tasks, with at most so many instances under way.
///
/// Public, as processes call it.
public final class EngineLoad {
  private static final int IN_FLIGHT = 64;
  private static final int TASKS_AT_ONCE = 32;
  private static final long PAUSE_NANOS = 100_000;

  /// One on each side of the condition.
  private static final Map<String, Object> SMALL = Map.of("amount", 7);

  private static final Map<String, Object> LARGE = Map.of("amount", 700);

  private final int threads;
  private final Semaphore room = new Semaphore(IN_FLIGHT);
  private final LongAdder ended = new LongAdder();
  private final Queue<String> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean locking = new AtomicBoolean();

  EngineLoad(int threads) {
    this.threads = threads;
  }

  /// An instance of the process `task` or `ten-tasks` has come to its end.
  public void ended() {
    ended.increment();
    room.release();
  }

  /// Loads the engine for a while.
  ///
  /// @param scenario as of `bin/skep bench`
  /// @return operations that ended, per second: the better of the rates until the time is over, and
  ///   until those under way have ended too
  double run(Engine engine, String scenario, int seconds)
      throws ExecutionException, InterruptedException {
    ended.reset();
    long begin = System.nanoTime();
    long end = begin + seconds * 1_000_000_000L;
    double perSecond;
    try (var pool = Executors.newFixedThreadPool(threads)) {
      Runnable work =
          scenario.equals("task") || scenario.equals("ten-tasks")
              ? () -> workOnTasks(engine, scenario, end)
              : () -> startOnly(engine, scenario, end);
      var workers = IntStream.range(0, threads).mapToObj(_ -> pool.submit(work)).toList();
      Thread.sleep(seconds * 1000L);
      perSecond = ended.sum() * 1e9 / (System.nanoTime() - begin);
      for (Future<?> worker : workers) worker.get();
    }
    return Math.max(perSecond, ended.sum() * 1e9 / (System.nanoTime() - begin));
  }

  private void startOnly(Engine engine, String scenario, long end) {
    for (int i = 0; System.nanoTime() < end; i++) {
      engine.start(scenario, (i & 1) == 0 ? SMALL : LARGE);
      ended.increment();
    }
  }

  /// Continues past the end time until no instance is in progress.
  private void workOnTasks(Engine engine, String scenario, long end) {
    for (int i = 0; System.nanoTime() < end || room.availablePermits() < IN_FLIGHT; i++) {
      boolean starts = System.nanoTime() < end && room.tryAcquire();
      if (starts) engine.start(scenario, (i & 1) == 0 ? SMALL : LARGE);
      String task = next(engine);
      if (task != null) engine.complete(task);
      else if (!starts) LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /// Only one thread locks tasks at a time: two would want the same ones.
  private String next(Engine engine) {
    String task = tasks.poll();
    if (task != null || !locking.compareAndSet(false, true)) return task;
    try {
      tasks.addAll(engine.lockTasks(TASKS_AT_ONCE));
    } finally {
      locking.set(false);
    }
    return tasks.poll();
  }
}
