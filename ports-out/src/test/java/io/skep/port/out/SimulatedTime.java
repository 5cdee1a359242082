package io.skep.port.out;

import java.util.Comparator;
import java.util.PriorityQueue;

/// Time that passes only when a test lets it, and runs what falls due in it on the test's own
/// thread.
public final class SimulatedTime implements TrustedClock, Scheduler {
  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::atMs).thenComparingLong(Task::number));
  private long nowMs = 1_000;
  private long number;
  private long looks;
  private long unsettledMs;

  /// What the clock on the wall is ahead of that.
  private long aheadMs;

  /// Sets the clock, which no span and no delay feels.
  public void setClock(long byMs) {
    aheadMs += byMs;
  }

  @Override
  public long nowMs() {
    return nowMs + aheadMs;
  }

  /// Keeps the settled time behind the clock, as after a jump.
  public void setUnsettled(long ms) {
    unsettledMs = ms;
  }

  @Override
  public long settledMs() {
    return nowMs() - unsettledMs;
  }

  /// Later each time, as on a real machine.
  @Override
  public long nanoTime() {
    return nowMs * 1_000_000 + Math.min(looks++, 999_999);
  }

  @Override
  public void runBlocking(String name, Runnable task) {
    Thread.ofPlatform().daemon().name(name).start(task);
  }

  @Override
  public Cancellable schedule(long delayMs, Runnable task) {
    if (delayMs < 0) throw new IllegalArgumentException("Expected no negative delay");
    var scheduled = new Task(nowMs + delayMs, number++, task);
    tasks.add(scheduled);
    return () -> tasks.remove(scheduled);
  }

  /// Runs what is due up to then.
  public void pass(long ms) {
    long untilMs = nowMs + ms;
    while (!tasks.isEmpty() && tasks.peek().atMs() <= untilMs) {
      Task next = tasks.remove();
      nowMs = next.atMs();
      next.task().run();
    }
    nowMs = untilMs;
  }

  /// How much is still to be done.
  public int scheduled() {
    return tasks.size();
  }

  /// How much falls due until then.
  public long scheduledWithin(long ms) {
    return tasks.stream().filter(task -> task.atMs() <= nowMs + ms).count();
  }

  private record Task(long atMs, long number, Runnable task) {}
}
