package io.skep.simulation;

import io.skep.port.out.Clock;
import io.skep.port.out.Scheduler;
import java.util.ArrayDeque;
import java.util.Queue;

/// What a process runs on: may die, stop for a while, be slow, and show a wrong time.
final class Machine implements Clock, Scheduler {
  /// Epoch milliseconds at the beginning.
  static final long EPOCH_MS = 1_700_000_000_000L;

  final String name;
  private final Timeline timeline;
  private final Queue<Runnable> held = new ArrayDeque<>();

  /// What this is a part of, `null` for a whole machine.
  private Machine whole;

  private long wrongByMs;
  private long slowMs;
  private long busyUntilNanos;
  private boolean up = true;
  private boolean paused;

  Machine(String name, Timeline timeline, long wrongByMs) {
    this.name = name;
    this.timeline = timeline;
    this.wrongByMs = wrongByMs;
  }

  /// A part of this machine's process, which can end before the process does.
  Machine part() {
    var part = new Machine(name, timeline, wrongByMs);
    part.whole = this;
    return part;
  }

  boolean isUp() {
    return up;
  }

  boolean isPaused() {
    return paused;
  }

  /// Nothing of what it was to do will be done.
  void die() {
    up = false;
    held.clear();
  }

  void pause() {
    paused = true;
  }

  /// Does all that came up meanwhile.
  void resume() {
    paused = false;
    while (!paused && !held.isEmpty()) held.remove().run();
  }

  void slowDown(long ms) {
    slowMs = ms;
  }

  /// By how much everything takes longer, milliseconds.
  long slowMs() {
    return slowMs;
  }

  /// Lets the engine take time, which the monotonic clock shows at once.
  void work(long nanos) {
    busyUntilNanos = nanoTime() + nanos;
  }

  /// How long the engine needs for the [#work] that it has begun.
  long workLeftMs() {
    return nanoTime() / 1_000_000 - timeline.nowMs();
  }

  /// Somebody sets the clock.
  void jump(long ms) {
    wrongByMs += ms;
  }

  long wrongByMs() {
    return wrongByMs;
  }

  /// Runs something here, now or when it goes on.
  void run(Runnable task) {
    if (!up) return;
    if (whole != null) whole.run(whole.paused ? () -> run(task) : task);
    else if (paused) held.add(task);
    else task.run();
  }

  @Override
  public long nowMs() {
    return EPOCH_MS + timeline.nowMs() + wrongByMs;
  }

  @Override
  public long nanoTime() {
    return Math.max(busyUntilNanos, timeline.nowMs() * 1_000_000);
  }

  @Override
  public void runBlocking(String name, Runnable task) {
    throw new UnsupportedOperationException(
        "The simulation has one thread, and cannot run " + name);
  }

  @Override
  public Cancellable schedule(long delayMs, Runnable task) {
    var alarm = new Alarm(task);
    timeline.in(delayMs, () -> run(alarm));
    return alarm;
  }

  private static final class Alarm implements Cancellable, Runnable {
    private Runnable task;

    Alarm(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (task != null) task.run();
    }

    @Override
    public void cancel() {
      task = null;
    }
  }
}
