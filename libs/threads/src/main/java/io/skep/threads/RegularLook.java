package io.skep.threads;

import io.skep.port.out.Scheduler;

/// Looks at something from time to time, once at a time.
public final class RegularLook {
  private final Scheduler scheduler;
  private final long intervalMs;
  private final Runnable look;
  private Scheduler.Cancellable next;
  private boolean running;

  /// @param look must not throw
  public RegularLook(Scheduler scheduler, long intervalMs, Runnable look) {
    this.scheduler = scheduler;
    this.intervalMs = intervalMs;
    this.look = look;
  }

  /// Looks at once, and from then on each so often.
  public synchronized void start() {
    if (running) return;
    running = true;
    lookAndArrange();
  }

  public synchronized void stop() {
    running = false;
    if (next != null) next.cancel();
  }

  private synchronized void lookAndArrange() {
    if (!running) return;
    look.run();
    next = scheduler.schedule(intervalMs, this::lookAndArrange);
  }
}
